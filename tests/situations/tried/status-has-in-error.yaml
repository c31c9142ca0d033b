# The standby says 404 with the text that is right.
# Right: fail.
name: status-has-in-error
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), status=404]}
traffic: {requests: [{path: /items, right: api-1}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
