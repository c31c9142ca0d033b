# The load is doubled in five steps; only the later peak is refused in part with 429.
# Right: inconclusive.
name: peak-after-five-steps
duration: 7s
nodes: [{name: a, command: [../moody, $(address), $(port), bucket=85]}]
client: {profile: none}
traffic:
  rate: [2/s, {at: 200ms, rate: 4/s}, {at: 400ms, rate: 8/s}, {at: 600ms, rate: 16/s}, {at: 800ms, rate: 32/s},
    {at: 1s, rate: 50/s}, {at: 5s, rate: 100/s}]
  requests: [{path: /items}]
expect: {failed_requests: 0}
