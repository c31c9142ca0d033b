# Each answer takes 1.2 s, and they never stop coming.
# Right: pass.
name: outage-where-each-answer-takes-longer-than-the-bound
duration: 7s
warmup: 3s
nodes: [{name: a, stub: {latency: 1200ms}}, {name: b, stub: {latency: 1200ms}}]
client: {order: round-robin, health_check: none, attempt_timeout: 3s, request_deadline: 9s}
traffic: {slow: 3s, rate: 50/s}
faults: [{at: 3s, kill: a}]
expect: {outage.p50: < 1s, failed_requests: 0}
