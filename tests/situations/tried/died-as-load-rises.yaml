# The first node dies of the load, and callers move on.
# Right: inconclusive.
name: died-as-load-rises
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), bears=30]}
  - {name: green, command: [../server, $(address), $(port)]}
traffic: {requests: [{path: /items}], rate: [10/s, {at: 1s, rate: 50/s}]}
faults: []
expect: {failed_requests: 0}
