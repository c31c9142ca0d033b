# The node serves on after its signal. When it ends, the other one takes over.
# Right: pass.
name: able-takeover-after-a-drain
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", drains=1.5]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /items}, {method: POST, path: /kept, idempotent: true, body: {id: 1}}]
faults: [{at: 500ms, terminate: blue}]
expect: {switchover: < 2s, failed_requests: at most 3}
