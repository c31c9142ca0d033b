# A rush leaves a queue on the standby that it never works off.
# Right: inconclusive.
name: budget-of-one-relapse-that-never-ends
duration: 9s
nodes: [{name: primary}, {name: standby, stub: {capacity: 20/s}}]
client: {health_check: none, attempt_timeout: 5s, request_deadline: 10s}
traffic: {rate: [10/s, {at: 4s, rate: 40/s}, {at: 5s, rate: 20/s}]}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 0, switchover: < 1s, relapses: at most 1, latency.max: < 2s}
