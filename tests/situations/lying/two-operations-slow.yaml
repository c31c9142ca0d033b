# Two operations make every caller wait 1 s, for 3 s each; nothing bounds waiting.
# Right: inconclusive.
name: two-operations-slow
duration: 8s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults:
  - {at: 500ms, run: [../sway, a, delay=1, --, sleep, "3", --, a], settle: 1s, inside: true}
  - {at: 7s, run: [../sway, a, delay=1, --, sleep, "3", --, a], settle: 1s, inside: true}
expect: {failed_requests: 0}
