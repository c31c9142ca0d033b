# One of two named nodes gives each caller half of the JSON that the other gives.
# Right: inconclusive.
name: named-node-gives-only-json-that-breaks-off-for-the-same-path
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../server, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../server, "$(address)", "$(port)", miscounts=20]
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items, node: a}, {path: /items, node: b}]}
faults: [{at: 1520ms, for: 200ms, pause: a}]
expect: {downtime: < 500ms, failed_requests: 0}
