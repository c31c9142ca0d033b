# A rolling upgrade with sticky callers: only the spare is upgraded back and forth; another bound is known to fail.
# Right: inconclusive.
name: known-upgrade-never-both
known_issue: {why: Answers are not quick enough., fails: [latency.p50]}
duration: 6s
nodes:
  - {name: a, command: &c [../server, $(address), $(port)]}
  - {name: b, command: *c}
  - {name: c, command: *c}
client: {failback: sticky}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, upgrade: [b, c], to: {command: [../server, $(address), $(port), stumbles=2]}, each: 1500ms}]
expect: {latency.p50: < 10us, failed_requests: 0}
