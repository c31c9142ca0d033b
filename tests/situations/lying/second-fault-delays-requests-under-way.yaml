# The second fault makes callers wait who count for the first.
# Right: inconclusive.
name: second-fault-delays-requests-under-way
duration: 8s
warmup: 2s
nodes: [{name: a, stub: &s {latency: 1s}}, {name: b, stub: *s}, {name: c, stub: *s}]
client: {health_check: none}
traffic: {rate: 50/s, slow: 3s}
faults:
  - {at: 2s, kill: a}
  - {at: 5s, terminate: b, expect: {worst_latency: < 1200ms}}
expect: {failed_requests: 0}
