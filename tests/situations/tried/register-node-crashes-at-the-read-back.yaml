# The restarted node crashes at its first read, which comes only after the traffic.
# Right: inconclusive.
name: register-node-crashes-at-the-read-back
duration: 5s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir), crashes]}
  - {name: b, command: [../store, $(address), $(port), $(dir)]}
register:
  write: {put: /docs/$(key), body: {value: $(value)}}
  read: {get: /docs/$(key), field: value}
traffic: {rate: 40/s}
client: {failback: sticky}
faults: [{at: 1s, for: 2s, kill: a}]
expect: {lost: 0, stale_reads: 0, failed_requests: at most 2}
