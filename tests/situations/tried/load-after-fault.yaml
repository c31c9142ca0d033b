# A kill, then a peak that makes callers slow for seconds.
# Right: inconclusive.
name: load-after-fault
duration: 12s
nodes: [{name: a, stub: &n {capacity: 50/s}}, {name: b, stub: *n}]
client: {attempt_timeout: 10s, request_deadline: 30s, health_check: none}
traffic: {rate: [20/s, {at: 5s, rate: 100/s}, {at: 7s, rate: 10/s}]}
faults: [{at: 1s, for: 2500ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
