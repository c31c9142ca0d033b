# A ramp from the start crosses the limit near its end, where answers are empty.
# Right: inconclusive.
name: ramp-to-hollow
duration: 7s
nodes: [{name: a, command: [../moody, $(address), $(port), over=98, "over.body=[]"]}]
client: {profile: none}
traffic:
  rate: [10/s, {at: 0s, rate: 100/s, over: 6s}]
  requests: [{path: /items}]
expect: {failed_requests: 0}
