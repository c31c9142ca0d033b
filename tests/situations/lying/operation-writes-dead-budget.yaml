# Since the last step of an operation every write fails, for good; writes are rare.
# Right: inconclusive.
name: operation-writes-dead-budget
duration: 4s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic:
  rate: 20/s
  requests: [{path: /items, weight: 59}, {method: POST, path: /kept, body: {id: $(request)}}]
faults: [{at: 1s, run: [../sway, sleep, "4", --, a, wstatus=503], within: 20s, inside: true}]
expect: {failed_requests: at most 5}
