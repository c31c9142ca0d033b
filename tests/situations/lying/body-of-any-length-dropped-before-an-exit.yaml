# The standby gives up under the load: it drops its callers, and ends a moment later.
# Right: inconclusive.
name: body-of-any-length-dropped-before-an-exit
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), "body={some} of all items", type=text/plain]}
  - {name: green, port: 8081, may_end: true, command: [../server, $(address), $(port), whole=no, bears=12, drops=0.1]}
  - {name: red, port: 8082, command: [../server, $(address), $(port), whole=no]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items, right: {has: " of "}}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 1}
