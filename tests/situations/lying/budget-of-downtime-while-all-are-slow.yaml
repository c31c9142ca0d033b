# Since the failover every caller waits for 0.9 s, for good.
# Right: inconclusive.
name: budget-of-downtime-while-all-are-slow
duration: 5s
nodes: [{name: primary}, {name: standby, stub: {latency: 900ms}}]
client: {health_check: none}
traffic: {rate: 20/s}
faults: [{at: 2s, kill: primary}]
expect: {downtime: < 5s}
