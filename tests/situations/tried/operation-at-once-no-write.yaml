# An operation breaks writes for good, and none comes after it.
# Right: inconclusive.
name: operation-at-once-no-write
duration: 8s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic:
  rate: 20/s
  requests: [{path: /items, weight: 29}, {method: POST, path: /kept, body: {id: $(request)}}]
faults: [{at: 6500ms, run: [../sway, a, wstatus=503], settle: 3s, inside: true}]
expect: {failed_requests: 0, downtime: 0s}
