# Since the fault every search fails, for good; searches are rare.
# Right: inconclusive.
name: operation-rare-read-dead-downtime
duration: 6s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
traffic: {rate: 20/s, requests: [{path: /items, weight: 59}, {path: /search}]}
faults: [{at: 4200ms, run: [../sway, a, only=/search, status=500], within: 20s, inside: true}]
expect: {downtime: < 1s}
