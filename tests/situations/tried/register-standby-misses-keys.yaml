# For 1.5 s the standby answers the register's reads with 404, and only 'lost' is bounded.
# Right: inconclusive.
name: register-standby-misses-keys
duration: 5s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir)]}
  - {name: b, command: [../store, $(address), $(port), $(dir), misses]}
register:
  write: {put: /docs/$(key), body: {value: $(value)}}
  read: {get: /docs/$(key), field: value}
traffic: {rate: 40/s}
faults: [{at: 1s, kill: a}]
expect: {lost: 0, switchover: < 1s, failed_requests: at most 2}
