# A deploy closes the port for 1.5 s at 50/s; outage is tight and downtime wide.
# Right: inconclusive.
name: newcomers-two-budgets
duration: 4s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 50/s, requests: [{path: /items}]}
faults:
  - at: 1s
    run: [../sway, a, listen=no, --, sleep, "1.5", --, a]
    settle: 1s
    inside: true
expect: {downtime: < 3s, outage: < 500ms}
