# After a kill the standby gets ever slower, behind some scatter.
# Right: inconclusive.
name: kill-grows-jitter
duration: 6s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a, "jitter=0.15"]},
        {name: b, command: [../moody, $(address), $(port), conf=$(dir)/b, "jitter=0.15", "grows=0.06"]}]
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0, downtime: 0s}
