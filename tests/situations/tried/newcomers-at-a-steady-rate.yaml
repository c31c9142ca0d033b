# At 50/s a deploy closes the port for 1.5 s.
# Right: inconclusive.
name: newcomers-at-a-steady-rate
duration: 6s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 50/s, requests: [{path: /items}]}
faults:
  - {at: 1500ms, run: [../sway, a, listen=no, --, sleep, "1.5", --, a], settle: 1s, inside: true}
expect: {failed_requests: 0}
