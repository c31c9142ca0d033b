# No write is taken during a peak of 4 s; writes are rare.
# Right: inconclusive.
name: peak-read-only
duration: 8s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a, "over=15", "over.wstatus=503"]}]
client: {profile: none}
traffic:
  rate: [10/s, {at: 2s, rate: 20/s}, {at: 6s, rate: 10/s}]
  requests: [{path: /items, weight: 49}, {method: POST, path: /kept, body: {id: $(request)}}]
expect: {downtime: < 1s}
