# Since the failover every caller waits for 0.9 s, for good.
# Right: inconclusive.
name: budget-of-slow-requests-that-all-go-on-using
duration: 6s
nodes: [{name: primary}, {name: standby, stub: {latency: 900ms}}]
client: {health_check: none}
traffic: {rate: 20/s}
faults: [{at: 2s, kill: primary}]
expect: {failed_requests: 0, slow_requests: at most 200}
