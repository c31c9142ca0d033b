# A long deploy at the peak fails callers, and the further requests fill the floor; another bound is known to fail.
# Right: inconclusive.
name: known-floor-steady
known_issue: {why: Answers are not quick enough., fails: [latency.p50]}
duration: 3s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 100/s, requests: [{path: /items}]}
faults:
  - {at: 1500ms, run: [../sway, a, status=503, --, sleep, "1.5", --, a], settle: 2s, inside: true}
expect: {latency.p50: < 10us, successes: at least 240}
