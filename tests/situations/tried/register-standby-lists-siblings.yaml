# The standby gives a list of siblings in place of the value.
# Right: inconclusive.
name: register-standby-lists-siblings
duration: 5s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir)]}
  - {name: b, command: [../store, $(address), $(port), $(dir), lists]}
register:
  write: {put: /docs/$(key), body: {value: $(value)}}
  read: {get: /docs/$(key), field: value}
traffic: {rate: 40/s}
faults: [{at: 1s, kill: a}]
expect: {lost: 0, switchover: < 1s, failed_requests: 2}
