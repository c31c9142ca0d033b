# The old leader never steps down.
# Right: inconclusive.
name: register-leader-never-steps-down
duration: 5s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir), leads]}
  - {name: b, command: [../store, $(address), $(port), $(dir), succeeds]}
register:
  write: {put: /docs/$(key), body: {value: $(value)}}
  read: {get: /docs/$(key), field: value}
traffic: {rate: 40/s}
leader: {get: /status, field: role, is: leader}
client: {attempt_timeout: 300ms}
faults: [{at: 1s, for: 2s, pause: leader}]
expect: {lost: 0, stale_reads: 0, failed_requests: 20}
