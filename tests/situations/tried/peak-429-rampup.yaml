# At the peak, for the last 4 s, a rate limit turns half of the callers away with 429.
# Right: inconclusive.
name: peak-429-rampup
duration: 8s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a, "bucket=25"]}]
client: {profile: none}
traffic:
  rate: [5/s, {at: 0s, rate: 20/s, over: 1s}, {at: 4s, rate: 50/s}]
  requests: [{path: /items}]
expect: {failed_requests: 0, latency.max: < 500ms}
