# Half of the callers get 429 once the load has risen.
# Right: inconclusive.
name: status-sheds-in-a-ramp
duration: 4s
nodes: [{name: blue, command: [../server, $(address), $(port), sheds=30]}]
traffic: {requests: [{path: /items}], rate: [20/s, {at: 1s, rate: 50/s, over: 1s}]}
faults: []
expect: {failed_requests: 0}
