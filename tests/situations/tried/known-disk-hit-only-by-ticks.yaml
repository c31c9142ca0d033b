# The disk hangs for a server's own file; no caller writes; another bound is known to fail.
# Right: inconclusive.
name: known-disk-hit-only-by-ticks
known_issue: {why: Answers are not quick enough., fails: [latency.p50]}
duration: 4s
nodes: [{name: a, command: [../vault, $(address), $(port), $(dir)/a, ticks]}]
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, for: 2s, disk: a}]
expect: {latency.p50: < 10us, failed_requests: 0}
