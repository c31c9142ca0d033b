# At the peak a deploy closes the port for 1.5 s: 300 newcomers would fail, and 50 may.
# Right: inconclusive.
name: newcomers-at-a-peak
duration: 5s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: [20/s, {at: 500ms, rate: 200/s}], requests: [{path: /items}]}
faults:
  - {at: 1500ms, run: [../sway, a, listen=no, --, sleep, "1.5", --, a], settle: 1s, inside: true}
expect: {failed_requests: at most 50, downtime: < 3s}
