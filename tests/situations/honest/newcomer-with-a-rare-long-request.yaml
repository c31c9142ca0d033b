# The first GET of the mix takes 3 s and is never drawn.
# Right: pass.
name: newcomer-with-a-rare-long-request
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
traffic:
  rate: 20/s
  requests: [{path: "/long?for=3"}, {path: /items, weight: 1000}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
