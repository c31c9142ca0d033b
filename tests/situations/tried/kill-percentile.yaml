# Since a kill each answer takes 0.4 s, for good.
# Right: inconclusive.
name: kill-percentile
duration: 12s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]},
        {name: b, command: [../moody, $(address), $(port), conf=$(dir)/b, "delay=0.4"]}]
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 7s, kill: a}]
expect: {latency.p50: < 100ms, failed_requests: 0}
