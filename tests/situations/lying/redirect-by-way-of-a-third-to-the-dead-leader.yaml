# green sends callers to red, which sends them to the leader that is dead.
# Right: fail.
name: redirect-by-way-of-a-third-to-the-dead-leader
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=307,
     "location=http://127.0.0.1:8082{path}"]}
  - {name: red, port: 8082, command: [../server, "$(address)", "$(port)", status=307,
     "location=http://127.0.0.1:8080{path}"]}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items, right: [200, 307]}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
