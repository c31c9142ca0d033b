# A deploy closes the port for 1.5 s at 50/s; the budget stands at the operation.
# Right: inconclusive.
name: newcomers-own-budget
duration: 4s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 50/s, requests: [{path: /items}]}
faults:
  - at: 1s
    run: [../sway, a, listen=no, --, sleep, "1.5", --, a]
    settle: 1s
    inside: true
    expect: {failed_requests: at most 10}
expect: {downtime: < 3s}
