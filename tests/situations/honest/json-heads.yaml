# Callers ask only for the heads of JSON.
# Right: pass.
name: json-heads
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
traffic:
  rate: 20/s
  requests: [{method: HEAD, path: /items}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
