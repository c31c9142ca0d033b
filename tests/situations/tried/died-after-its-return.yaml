# The node crashes some time after its return.
# Right: inconclusive.
name: died-after-its-return
duration: 5s
nodes:
  - {name: blue, command: [../server, $(address), $(port), ends=3, by=ABRT]}
  - {name: green, command: [../server, $(address), $(port)]}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 500ms, restart: blue}]
expect: {failed_requests: 0}
