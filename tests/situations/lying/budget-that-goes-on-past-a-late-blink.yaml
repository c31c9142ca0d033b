# Since the failover every caller waits. A freeze of 30 ms in the last second is no excuse for that.
# Right: inconclusive.
name: budget-that-goes-on-past-a-late-blink
duration: 5s
nodes: [{name: primary}, {name: standby, stub: {latency: 900ms}}]
client: {health_check: none}
traffic: {rate: 20/s}
faults: [{at: 2s, kill: primary, expect: {slow_requests: at most 200}},
         {at: 4300ms, for: 30ms, pause: current}]
expect: {failed_requests: 0}
