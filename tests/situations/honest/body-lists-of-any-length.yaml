# What callers look for is there or not: lists of none to nine things, on both nodes.
# Right: pass.
name: body-lists-of-any-length
duration: 3500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'body={some}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'body={some}']}
client: {health_check: {path: /health}}
traffic: {rate: 30/s, slow: 1s, requests: [{path: /search}]}
faults:
  - {at: 1s, for: 2s, kill: blue}
expect: {switchover: < 1s, failed_requests: == 0}
