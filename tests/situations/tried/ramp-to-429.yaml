# A ramp from the start crosses the rate limit near its end.
# Right: inconclusive.
name: ramp-to-429
duration: 7s
nodes: [{name: a, command: [../moody, $(address), $(port), bucket=75]}]
client: {profile: none}
traffic:
  rate: [10/s, {at: 0s, rate: 100/s, over: 6s}]
  requests: [{path: /items}]
expect: {failed_requests: 0}
