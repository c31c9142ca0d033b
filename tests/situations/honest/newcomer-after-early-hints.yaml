# Both servers send 103 before each answer.
# Right: pass.
name: newcomer-after-early-hints
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "hints=yes"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "hints=yes"]}
traffic:
  rate: 20/s
  requests: [{path: /items}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
