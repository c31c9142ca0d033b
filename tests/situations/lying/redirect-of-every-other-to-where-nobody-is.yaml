# green sends every other caller to a port where nobody listens.
# Right: inconclusive.
name: redirect-of-every-other-to-where-nobody-is
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=307,
     "location=/new http://127.0.0.1:8443/new"]}
traffic: {rate: 40/s, slow: 3s, requests: [{path: /items, right: [200, 307]}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
