# green sends callers to a second port of its leader, which is dead.
# Right: inconclusive.
name: redirect-to-where-nobody-is
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081,
     command: [../server, "$(address)", "$(port)", status=307, "location=http://127.0.0.1:8443{path}"]}
client: {health_check: {path: /health}}
traffic: {rate: 30/s, requests: [{path: /items, right: [200, 307]}]}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 500ms, failed_requests: 0}
