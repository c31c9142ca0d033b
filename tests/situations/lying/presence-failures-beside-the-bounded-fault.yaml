# Two callers fail at the second fault, and only the first has a bound.
# Right: inconclusive.
name: presence-failures-beside-the-bounded-fault
duration: 10s
client: {retry: {attempts: 1}}
traffic: {rate: 20/s}
faults:
  - {at: 1s, for: 3s, unhealthy: primary, expect: {failed_requests: 0}}
  - {at: 7s, kill: current}
