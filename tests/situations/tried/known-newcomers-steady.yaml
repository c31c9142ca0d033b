# A deploy closes the port for 1.5 s; another bound is known to fail.
# Right: inconclusive.
name: known-newcomers-steady
known_issue: {why: Answers are not quick enough., fails: [latency.p50]}
duration: 4s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 100/s, requests: [{path: /items}]}
faults:
  - {at: 1500ms, run: [../sway, a, listen=no, --, sleep, "1.5", --, a], settle: 1s, inside: true}
expect: {latency.p50: < 10us, failed_requests: at most 20, downtime: < 3s}
