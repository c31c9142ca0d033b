# Every caller is slow since the failover, and a late freeze ends the disturbance that has the budget.
# Right: inconclusive.
name: stutter-amid-callers-who-stay-slow
duration: 5s
nodes: [{name: primary}, {name: standby, stub: {latency: 900ms}}]
client: {health_check: none}
traffic: {rate: 20/s}
faults:
  - {at: 2s, kill: primary, expect: {slow_requests: at most 200}}
  - {at: 3s, switch_to: standby}
  - {at: 4087ms, for: 300ms, pause: current}
expect: {failed_requests: 0}
