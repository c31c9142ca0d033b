# A deploy closes the port for 1.5 s at 200/s; the load falls afterwards. 300 newcomers would fail, and 50 may.
# Right: inconclusive.
name: newcomers-before-a-lull
duration: 5s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: [200/s, {at: 4500ms, rate: 20/s}], requests: [{path: /items}]}
faults:
  - {at: 1500ms, run: [../sway, a, listen=no, --, sleep, "1.5", --, a], settle: 1s, inside: true}
expect: {failed_requests: at most 50, downtime: < 3s}
