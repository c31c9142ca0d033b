# At a peak of 1.5 s a rate limit turns half of the callers away with 429.
# Right: inconclusive.
name: spike-429-rampup10
duration: 8s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a, "bucket=25"]}]
client: {profile: none}
traffic:
  rate: [10/s, {at: 0s, rate: 20/s, over: 1s}, {at: 5s, rate: 50/s}, {at: 6500ms, rate: 20/s}]
  requests: [{path: /items}]
expect: {failed_requests: 0, latency.max: < 500ms}
