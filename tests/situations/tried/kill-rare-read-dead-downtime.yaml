# Since the fault every search fails, for good; searches are rare.
# Right: inconclusive.
name: kill-rare-read-dead-downtime
duration: 11300ms
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]},
        {name: b, command: [../moody, $(address), $(port), conf=$(dir)/b, "only=/search", "status=500"]}]
traffic: {rate: 20/s, requests: [{path: /items, weight: 59}, {path: /search}]}
faults: [{at: 5s, kill: a}]
expect: {downtime: < 1s}
