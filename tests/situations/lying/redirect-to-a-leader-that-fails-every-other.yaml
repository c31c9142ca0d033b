# green sends callers to the new leader, which fails every other one.
# Right: inconclusive.
name: redirect-to-a-leader-that-fails-every-other
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=307,
     "location=http://127.0.0.1:8082{path}"]}
  - {name: red, port: 8082, command: [../server, "$(address)", "$(port)", stumbles=2]}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items, right: [200, 307]}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
