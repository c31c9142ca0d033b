# Callers are spread over two nodes that copy nothing. One says that it leads, and may be a shard or a bad copy.
# Right: inconclusive.
name: leader-that-is-one-shard-lacks-writes
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404, leads=1000]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {order: round-robin}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
leader: {get: /role, field: leads, is: "1"}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 1s, for: 1s, delay: blue, by: 200ms}]
expect: {failed_requests: 0, lost: 0}
