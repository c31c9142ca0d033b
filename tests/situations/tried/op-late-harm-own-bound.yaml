# A deploy's harm begins after its settle, and only the operation's own failed_requests is bounded.
# Right: fail.
name: op-late-harm-own-bound
duration: 6s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: [20/s, {at: 3s, rate: 80/s}, {at: 5s, rate: 20/s}], requests: [{path: /items}]}
faults:
  - {at: 1s, run: [../sway, a, over=50, over.delay=0.8], settle: 1s, inside: true, expect: {worst_latency: < 500ms}}
