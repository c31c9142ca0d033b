# No write is taken for all 4 s of an operation; writes are rare.
# Right: inconclusive.
name: operation-read-only
duration: 12s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic:
  rate: 20/s
  requests: [{path: /items, weight: 29}, {method: POST, path: /kept, body: {id: $(request)}}]
faults: [{at: 2600ms, run: [../sway, a, wstatus=503, --, sleep, "4", --, a], inside: true}]
expect: {downtime: < 1s}
