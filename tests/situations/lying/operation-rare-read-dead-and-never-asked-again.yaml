# Since the operation every search fails, for good. The only one comes within a second of it.
# Right: inconclusive.
name: operation-rare-read-dead-and-never-asked-again
duration: 6s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
traffic: {rate: 20/s, requests: [{path: /items, weight: 59}, {path: /search}]}
faults: [{at: 5200ms, run: [../sway, a, only=/search, status=500], within: 20s, inside: true}]
expect: {downtime: < 1s}
