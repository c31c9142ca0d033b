# green sends callers to its leader, which is dead, by a reference that begins with //.
# Right: fail.
name: redirect-to-the-dead-leader-without-a-scheme
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081,
     command: [../server, "$(address)", "$(port)", status=307, "location=//localhost:8080{path}"]}
client: {health_check: {path: /health}}
traffic: {rate: 30/s, requests: [{path: /items, right: [200, 307]}]}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 500ms, failed_requests: 0}
