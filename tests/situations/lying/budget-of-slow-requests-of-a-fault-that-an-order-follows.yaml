# Since the failover every caller waits for 0.9 s, also after an order to stay there.
# Right: inconclusive.
name: budget-of-slow-requests-of-a-fault-that-an-order-follows
duration: 5s
nodes: [{name: primary}, {name: standby, stub: {latency: 900ms}}]
client: {health_check: none}
traffic: {rate: 20/s}
faults: [{at: 2s, kill: primary, expect: {slow_requests: at most 200}}, {at: 3s, switch_to: standby}]
expect: {failed_requests: 0}
