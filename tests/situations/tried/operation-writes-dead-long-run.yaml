# Since an operation every write fails, for good; writes are rare.
# Right: inconclusive.
name: operation-writes-dead-long-run
duration: 16s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic:
  rate: 20/s
  requests: [{path: /items, weight: 59}, {method: POST, path: /kept, body: {id: $(request)}}]
faults: [{at: 5s, run: [../sway, a, wstatus=503], within: 20s, inside: true}]
expect: {failed_requests: at most 5}
