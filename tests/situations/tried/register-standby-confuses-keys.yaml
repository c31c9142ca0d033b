# For 1.5 s the standby gives the value of another key.
# Right: inconclusive.
name: register-standby-confuses-keys
duration: 5s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir)]}
  - {name: b, command: [../store, $(address), $(port), $(dir), confuses]}
register:
  write: {put: /docs/$(key), body: {value: $(value)}}
  read: {get: /docs/$(key), field: value}
traffic: {rate: 40/s}
faults: [{at: 1s, kill: a}]
expect: {lost: 0, switchover: < 1s, failed_requests: at most 2}
