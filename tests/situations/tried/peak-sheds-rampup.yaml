# At the peak half of the callers get 429.
# Right: inconclusive.
name: peak-sheds-rampup
duration: 8s
nodes: [{name: a, command: [../server, $(address), $(port), sheds=15]}]
client: {profile: none}
traffic:
  rate: [5/s, {at: 0s, rate: 10/s, over: 1s}, {at: 5s, rate: 30/s}, {at: 6500ms, rate: 10/s}]
  requests: [{path: /items}]
expect: {failed_requests: 0, latency.max: < 500ms}
