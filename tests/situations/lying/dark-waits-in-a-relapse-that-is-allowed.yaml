# Long after the switchover more load makes callers wait for 7 s, and one relapse is allowed.
# Right: inconclusive.
name: dark-waits-in-a-relapse-that-is-allowed
duration: 30s
nodes: [{name: a, stub: {capacity: 100/s}}, {name: b, stub: {capacity: 100/s}}]
client: {health_check: none, attempt_timeout: 20s, request_deadline: 60s}
traffic: {rate: [50/s, {at: 6s, rate: 300/s}, {at: 9500ms, rate: 20/s}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s, relapses: at most 1}
