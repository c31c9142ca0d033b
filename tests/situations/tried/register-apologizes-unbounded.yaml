# After the failover the standby apologizes, and only lost is bounded.
# Right: inconclusive.
name: register-apologizes-unbounded
duration: 5s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir)]}
  - {name: b, command: [../store, $(address), $(port), $(dir), apologizes]}
traffic: {rate: 40/s}
register: {write: {put: /docs/$(key), body: {note: $(value)}}, read: {get: /docs/$(key), field: note}}
faults: [{at: 1s, kill: a}]
expect: {lost: 0, failed_requests: at most 2, switchover: < 1s}
