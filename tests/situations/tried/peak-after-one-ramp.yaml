# After a ramp, only the later peak is refused in part with 429.
# Right: inconclusive.
name: peak-after-one-ramp
duration: 7s
nodes: [{name: a, command: [../moody, $(address), $(port), bucket=85]}]
client: {profile: none}
traffic:
  rate: [2/s, {at: 200ms, rate: 50/s, over: 800ms}, {at: 5s, rate: 100/s}]
  requests: [{path: /items}]
expect: {failed_requests: 0}
