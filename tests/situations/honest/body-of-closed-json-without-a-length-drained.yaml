# The node ends its answers before it goes. None tells a length, and no two are the same.
# Right: pass.
name: body-of-closed-json-without-a-length-drained
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), whole=no, lists=yes, closes=0.8]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), whole=no, lists=yes]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, terminate: blue}]
expect: {failed_requests: 0}
