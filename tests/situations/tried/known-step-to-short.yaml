# After a step of the load exports without a length are cut short; another bound is known to fail.
# Right: inconclusive.
name: known-step-to-short
known_issue: {why: Answers are not quick enough., fails: [latency.p50]}
duration: 4s
nodes: [{name: a, command: [../moody, $(address), $(port), over=70, rows=50, over.rows=20, length=no, type=text/csv]}]
client: {profile: none}
traffic:
  rate: [20/s, {at: 2s, rate: 100/s}]
  requests: [{path: /items}]
expect: {latency.p50: < 10us, failed_requests: 0}
