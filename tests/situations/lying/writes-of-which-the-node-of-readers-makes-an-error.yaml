# Readers stay with a node that gets none of the writes, and makes a 500 of each.
# Right: inconclusive.
name: writes-of-which-the-node-of-readers-makes-an-error
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", lacks=500]}
client: {profile: none}
traffic:
  rate: 20/s
  slow: 3s
  requests:
    - {method: POST, path: /kept, body: {id: "$(request)", seat: a}, node: blue}
    - {path: /items, node: green}
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 500ms, for: 1s, delay: blue, by: 200ms}]
expect: {failed_requests: 0, lost: 0}
