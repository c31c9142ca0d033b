# green sends callers on, and does not say where.
# Right: inconclusive.
name: redirect-without-an-address
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=307]}
client: {health_check: {path: /health}}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items, right: [200, 307]}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
