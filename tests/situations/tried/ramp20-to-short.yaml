# The load is ramped up from 20/s; beyond 70/s exports without a length are cut short.
# Right: inconclusive.
name: ramp20-to-short
duration: 7s
nodes: [{name: a, command: [../moody, $(address), $(port), over=70, rows=50, over.rows=20, length=no, type=text/csv]}]
client: {profile: none}
traffic:
  rate: [20/s, {at: 0s, rate: 100/s, over: 6s}]
  requests: [{path: /items}]
expect: {failed_requests: 0}
