# At 100/s a deploy closes the port for 1.5 s: 150 newcomers would fail, and 20 may.
# Right: inconclusive.
name: newcomers-steady
duration: 4s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 100/s, requests: [{path: /items}]}
faults:
  - {at: 1500ms, run: [../sway, a, listen=no, --, sleep, "1.5", --, a], settle: 1s, inside: true}
expect: {failed_requests: at most 20, downtime: < 3s}
