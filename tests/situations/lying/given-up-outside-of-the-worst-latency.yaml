# Callers wait twice as long as the bound allows, and give up before they count as slow.
# Right: inconclusive.
name: given-up-outside-of-the-worst-latency
duration: 5s
traffic: {rate: 50/s, slow: 2s, cancel: {after: 600ms, ratio: 100%}}
faults: [{at: 1s, for: 2s, slow: primary, by: 3s, ratio: 30%}]
expect: {worst_latency: < 300ms, cancelled: at most 100, failed_requests: 0}
