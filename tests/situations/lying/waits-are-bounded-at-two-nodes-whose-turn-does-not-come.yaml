# Two of ten nodes freeze for a moment in which their turn does not come, which keeps a bound on waits.
# Right: inconclusive.
name: waits-are-bounded-at-two-nodes-whose-turn-does-not-come
warmup: 0s
duration: 5s
nodes: 10
client: {order: round-robin, health_check: none}
traffic: {rate: 10/s}
faults: [{at: 2050ms, for: 400ms, pause: [backup-7, backup-8]}]
expect: {worst_latency: < 200ms, failed_requests: 0}
