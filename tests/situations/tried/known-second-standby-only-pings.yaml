# Two failovers, and the second standby gives nothing but pings; another bound is known to fail.
# Right: inconclusive.
name: known-second-standby-only-pings
known_issue: {why: Answers are not quick enough., fails: [latency.p50]}
duration: 11s
nodes:
  - {name: a, command: [../moody, $(address), $(port)]}
  - {name: b, command: [../moody, $(address), $(port)]}
  - {name: c, command: [../moody, $(address), $(port), event=ping]}
traffic: {rate: 20/s, requests: [{path: /items}], streams: [{kind: sse, path: /events}]}
faults: [{at: 500ms, kill: a}, {at: 5s, kill: b}]
expect: {latency.p50: < 10us, failed_requests: 0, stream_gap: < 2s}
