# The first GET of the mix always takes 2.2 s.
# Right: pass.
name: newcomer-with-a-long-request
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {attempt_timeout: 5s, request_deadline: 15s}
traffic:
  rate: 20/s
  slow: 5s
  requests: [{path: "/long?for=2.2"}, {path: /items, weight: 5}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
