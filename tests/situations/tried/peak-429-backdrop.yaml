# At the peak, for the last 4 s, a rate limit turns half of the callers away with 429.
# Right: inconclusive.
name: peak-429-backdrop
duration: 8s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a, "bucket=25"]}]
client: {profile: none}
traffic:
  rate: [20/s, {at: 4s, rate: 50/s}]
  requests: [{path: /items}]
faults: [{at: 0s, delay: all, by: 10ms}]
expect: {failed_requests: 0, latency.max: < 500ms}
