# The standby sends callers in the clear to the TLS port of the leader.
# Right: inconclusive.
name: redirect-by-http-to-a-node-that-speaks-tls
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=307,
     "location=http://127.0.0.1:8082{path}"]}
  - {name: red, port: 8082, stub: {tls: true}}
traffic: {rate: 20/s, requests: [{path: /api/providers, right: [200, 307]}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
