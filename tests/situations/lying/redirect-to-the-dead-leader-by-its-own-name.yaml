# green sends callers to its leader, which is dead, by a name that only the servers know.
# Right: fail.
name: redirect-to-the-dead-leader-by-its-own-name
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081,
     command: [../server, "$(address)", "$(port)", status=307, "location=http://leader.internal:8080{path}"]}
client: {health_check: {path: /health}}
traffic: {rate: 30/s, requests: [{path: /items, right: [200, 307]}]}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 500ms, failed_requests: 0}
