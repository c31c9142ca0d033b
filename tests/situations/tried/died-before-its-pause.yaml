# The node that may end is gone before the fault that is meant for it.
# Right: inconclusive.
name: died-before-its-pause
duration: 6s
nodes:
  - {name: blue, may_end: true, command: [../server, $(address), $(port), ends=3]}
  - {name: green, command: [../server, $(address), $(port)]}
  - {name: red, command: [../server, $(address), $(port)]}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 200ms, kill: red}, {at: 3s, pause: blue}]
expect: {switchover: < 1s, failed_requests: 0}
