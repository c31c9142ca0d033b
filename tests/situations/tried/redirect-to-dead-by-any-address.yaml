# The standby sends callers to the node that is dead.
# Right: fail.
name: redirect-to-dead-by-any-address
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), status=307, 'location=http://0.0.0.0:8080/x']}
traffic: {requests: [{path: /items, right: [200, 307]}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
