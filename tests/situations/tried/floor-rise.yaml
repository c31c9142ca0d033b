# A long deploy at the peak fails callers, and the further requests fill the floor.
# Right: inconclusive.
name: floor-rise
duration: 3s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: [4/s, {at: 500ms, rate: 100/s}], requests: [{path: /items}]}
faults:
  - {at: 1500ms, run: [../sway, a, status=503, --, sleep, "1.5", --, a], settle: 2s, inside: true}
expect: {successes: at least 240}
