# The only server freezes for 1.5 s, below 'slow', and 26 callers wait beyond 'worst_latency'.
# Right: inconclusive.
name: freeze-of-the-only-server-below-slow-keeps-many-waiting
duration: 5s
nodes: [{name: a, command: [../scripted, $(address), $(port)]}]
client: {profile: none}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /}]}
faults: [{at: 1s, for: 1500ms, pause: a}]
expect: {worst_latency: < 200ms, unavoidable: 0}
