# Since a long operation each answer takes 0.4 s, for good.
# Right: inconclusive.
name: operation-percentile
duration: 8s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, run: [../sway, sleep, "6", --, a, delay=0.4], inside: true, within: 20s}]
expect: {latency.p50: < 100ms, failed_requests: 0}
