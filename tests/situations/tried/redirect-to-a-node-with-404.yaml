# The standby sends callers to a node where they are not served.
# Right: inconclusive.
name: redirect-to-a-node-with-404
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), status=307, 'location=http://127.0.0.1:8082{path}']}
  - {name: red, command: [../server, $(address), $(port), status=404]}
traffic: {requests: [{path: /items, right: [200, 307]}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
