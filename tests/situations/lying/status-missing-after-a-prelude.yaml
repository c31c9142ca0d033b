# A spare was frozen at the start; after the kill the standby lacks 15 %.
# Right: inconclusive.
name: status-missing-after-a-prelude
duration: 9s
nodes:
  - {name: a}
  - {name: b, stub: {missing: 15%}}
  - {name: c}
traffic: {rate: 30/s}
faults: [{at: 100ms, for: 200ms, pause: c}, {at: 5010ms, kill: a}]
expect: {failed_requests: 0}
