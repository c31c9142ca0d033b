# A deploy closes the port for 1.5 s: a third of the newcomers would fail, and 5 % may.
# Right: inconclusive.
name: newcomers-steady-ratio
duration: 5s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 200/s, requests: [{path: /items}]}
faults:
  - {at: 1500ms, run: [../sway, a, listen=no, --, sleep, "1.5", --, a], settle: 1s, inside: true}
expect: {success_ratio: at least 95%, downtime: < 3s}
