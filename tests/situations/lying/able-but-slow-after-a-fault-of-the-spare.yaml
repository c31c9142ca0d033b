# More load makes callers wait for over a second. Before that the idle spare was restarted.
# Right: inconclusive.
name: able-but-slow-after-a-fault-of-the-spare
duration: 14s
nodes: [{name: a, stub: {capacity: 100/s}}, {name: b, stub: {capacity: 100/s}}]
client: {health_check: none, attempt_timeout: 4s, request_deadline: 12s}
traffic: {rate: [50/s, {at: 8s, rate: 200/s}, {at: 9500ms, rate: 20/s}]}
faults: [{at: 1s, for: 2s, kill: a}, {at: 6s, restart: b}]
expect: {failed_requests: 0, worst_latency: < 1s}
