# Since the failover every caller waits, also after an order and a blink of the network.
# Right: inconclusive.
name: budget-of-a-fault-before-an-order-and-a-blink
duration: 5s
nodes: [{name: primary}, {name: standby, stub: {latency: 900ms}}]
client: {health_check: none}
traffic: {rate: 20/s}
faults:
  - {at: 2s, kill: primary, expect: {slow_requests: at most 200}}
  - {at: 3s, switch_to: standby}
  - {at: 4287ms, for: 40ms, blackhole: all}
expect: {failed_requests: 0}
