# From the peak on, searches, one request in six, get an empty list.
# Right: inconclusive.
name: peak-empties-rare-plain
duration: 7s
nodes:
  - {name: a, command: [../moody, $(address), $(port), conf=$(dir)/a, "over=32", "latch=yes", "only=/search",
        "over.body=[]"]}
client: {profile: none}
traffic:
  rate: [10/s, {at: 5s, rate: 40/s}]
  requests: [{path: /items, weight: 5}, {path: /search}]
expect: {failed_requests: 0, downtime: < 500ms}
