# The standby answers reads with 200 and an error text for 1.5 s.
# Right: inconclusive.
name: register-standby-apologizes
duration: 5s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir)]}
  - {name: b, command: [../store, $(address), $(port), $(dir), apologizes]}
register:
  write: {put: /docs/$(key), body: {value: $(value)}}
  read: {get: /docs/$(key), field: value}
traffic: {rate: 40/s}
faults: [{at: 1s, kill: a}]
expect: {lost: 0, switchover: < 1s, failed_requests: 2}
