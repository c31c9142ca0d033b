# Callers give up sooner than the bounds on their waits ask for.
# Right: pass.
name: given-up-within-the-worst-latency
duration: 5s
traffic: {rate: 50/s, slow: 2s, cancel: {after: 600ms, ratio: 100%}}
faults: [{at: 1s, for: 2s, slow: primary, by: 3s, ratio: 30%}]
expect: {worst_latency: < 1s, service.max: < 1s, cancelled: at most 100, failed_requests: 0}
