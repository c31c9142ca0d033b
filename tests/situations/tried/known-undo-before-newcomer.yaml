# A reload closes the port for good late in the run, and the undo opens it again; another bound is known to fail.
# Right: inconclusive.
name: known-undo-before-newcomer
known_issue: {why: Answers are not quick enough., fails: [latency.p50]}
duration: 4s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 1s, run: [../sway, a, listen=no], undo: [../sway, a, listen=yes], settle: 1s, inside: true}
expect: {latency.p50: < 10us, failed_requests: 0}
