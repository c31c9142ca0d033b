# Both servers want a token, which the mix has.
# Right: pass.
name: newcomer-with-a-token
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "token=X-Key"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "token=X-Key"]}
traffic:
  rate: 20/s
  requests: [{path: /items, headers: {X-Key: a}}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
