# green is a follower and sends callers to its leader, which lives. A third node dies.
# Right: pass.
name: redirect-to-a-leader-that-lives
duration: 3500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081,
     command: [../server, "$(address)", "$(port)", status=307, "location=http://127.0.0.1:8082{path}"]}
  - {name: red, port: 8082, command: [../server, "$(address)", "$(port)"]}
client: {health_check: {path: /health}}
traffic: {rate: 30/s, slow: 1s, requests: [{path: /items, right: [200, 307]}]}
faults:
  - {at: 1s, for: 2s, kill: blue}
expect: {switchover: < 1s, failed_requests: == 0}
