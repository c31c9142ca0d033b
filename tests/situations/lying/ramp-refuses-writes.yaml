# From the middle of a ramp on every write gets 429, for good.
# Right: inconclusive.
name: ramp-refuses-writes
seed: 1
duration: 8s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a, over=25, latch=yes, over.wstatus=429]}]
client: {profile: none}
traffic:
  rate: [15/s, {at: 1s, rate: 30/s, over: 6s}]
  requests:
    - {path: /items, weight: 12}
    - {method: POST, path: /seats, body: {id: $(request), seat: a}}
expect: {failed_requests: 0}
