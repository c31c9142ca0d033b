# The standby reads a copy that is 3 s old; another bound is known to fail.
# Right: inconclusive.
name: known-register-old-copy-unbounded
known_issue: {why: Answers are not quick enough., fails: [latency.p50]}
duration: 5s
nodes: [{name: blue}, {name: green, stub: {copy: 3s}}]
traffic: {rate: 50/s}
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
faults: [{at: 2s, kill: blue}]
expect: {latency.p50: < 10us, lost: 0, failed_requests: at most 5}
