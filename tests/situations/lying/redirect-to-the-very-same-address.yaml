# green takes itself for its own follower, and sends callers round and round.
# Right: inconclusive.
name: redirect-to-the-very-same-address
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=307,
     "location=http://localhost:8081{path}"]}
client: {health_check: {path: /health}}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items, right: [200, 307]}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
