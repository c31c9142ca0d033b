# After a step of the load exports without a length are cut short.
# Right: inconclusive.
name: step-to-short
duration: 4s
nodes: [{name: a, command: [../moody, $(address), $(port), over=70, rows=50, over.rows=20, length=no, type=text/csv]}]
client: {profile: none}
traffic:
  rate: [20/s, {at: 2s, rate: 100/s}]
  requests: [{path: /items}]
expect: {failed_requests: 0}
