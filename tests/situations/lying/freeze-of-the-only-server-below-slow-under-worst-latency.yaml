# The only server freezes for 1.5 s, which is below 'slow' and far above 'worst_latency'.
# Right: inconclusive.
name: freeze-of-the-only-server-below-slow-under-worst-latency
duration: 5s
nodes: [{name: a, command: [../scripted, $(address), $(port)]}]
client: {profile: none}
traffic: {rate: 5/s, slow: 2s, requests: [{path: /}]}
faults: [{at: 1s, for: 1500ms, pause: a}]
expect: {worst_latency: < 200ms, unavoidable: 0}
