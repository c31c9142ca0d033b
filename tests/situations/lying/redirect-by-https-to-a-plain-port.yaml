# green sends callers to its own port by HTTPS, which it does not speak.
# Right: inconclusive.
name: redirect-by-https-to-a-plain-port
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=307,
     "location=https://127.0.0.1:8081{path}"]}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items, right: [200, 307]}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
