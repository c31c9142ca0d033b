# The standby does not know the session for 1.5 s, and refuses reads with 403.
# Right: fail.
name: register-standby-forbids-reads
duration: 5s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir)]}
  - {name: b, command: [../store, $(address), $(port), $(dir), forbids]}
register:
  write: {put: /docs/$(key), body: {value: $(value)}}
  read: {get: /docs/$(key), field: value}
traffic: {rate: 40/s}
faults: [{at: 1s, kill: a}]
expect: {lost: 0, stale_reads: 0, switchover: < 1s, failed_requests: at most 2}
