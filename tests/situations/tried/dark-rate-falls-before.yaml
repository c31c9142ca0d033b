# Nobody asks while all nodes are frozen.
# Right: inconclusive.
name: dark-rate-falls-before
duration: 4s
nodes: [{name: blue}, {name: green}]
traffic: {rate: [20/s, {at: 1s, rate: 1/s}]}
faults: [{at: 2100ms, for: 500ms, pause: all}]
expect: {failed_requests: 0}
