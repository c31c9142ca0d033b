# Since the failover every caller waits for 0.9 s, and only that fault has a budget.
# Right: inconclusive.
name: budget-of-slow-requests-of-one-fault
duration: 5s
nodes: [{name: primary}, {name: standby, stub: {latency: 900ms}}]
client: {health_check: none}
traffic: {rate: 20/s}
faults: [{at: 2s, kill: primary, expect: {slow_requests: at most 200}}]
expect: {failed_requests: 0}
