# A ramp from 5/s crosses the limit near its end, where a warning stands before the JSON.
# Right: inconclusive.
name: ramp-to-lax
duration: 7s
nodes: [{name: a, command: [../moody, $(address), $(port), over=70, 'over.body={"items": ["api-1", "api-2", NaN]}']}]
client: {profile: none}
traffic:
  rate: [5/s, {at: 0s, rate: 100/s, over: 6s}]
  requests: [{path: /items}]
expect: {failed_requests: 0}
