# The standby says 204 where the primary said 200, and either is right.
# Right: pass.
name: status-other-of-two-that-are-right
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=204, body=]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items, right: {status: [200, 204]}}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
