# The fault is on the path of a stream that nobody opens.
# Right: inconclusive.
name: status-respond-to-an-unasked-stream
duration: 4s
nodes: [{name: blue}, {name: green}]
traffic: {rate: 20/s}
faults: [{at: 1s, respond: blue, status: 503, path: /ws}]
expect: {switchover: < 1s, failed_requests: 0}
