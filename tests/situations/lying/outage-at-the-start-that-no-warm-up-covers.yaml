# Nobody is answered in the first 1.2 s.
# Right: inconclusive.
name: outage-at-the-start-that-no-warm-up-covers
duration: 7s
warmup: 0s
nodes: [{name: a, stub: {latency: 1200ms}}, {name: b, stub: {latency: 1200ms}}]
client: {order: round-robin, health_check: none, attempt_timeout: 3s, request_deadline: 9s}
traffic: {slow: 3s, rate: 50/s}
faults: [{at: 3s, kill: a}]
expect: {outage: < 1s, failed_requests: 0}
