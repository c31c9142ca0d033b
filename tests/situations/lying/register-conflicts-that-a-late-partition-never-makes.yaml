# Two stores swap their values for good if both take a write of one key, and a partition at 8 s never makes that stay.
# Right: fail.
name: register-conflicts-that-a-late-partition-never-makes
duration: 14s
nodes:
  - {name: a, command: [../twin, $(address), $(port), "$(address.b):$(port.b)", arrival]}
  - {name: b, command: [../twin, $(address), $(port), "$(address.a):$(port.a)", arrival]}
client: {order: round-robin}
traffic: {rate: 50/s}
register:
  write: {put: /docs/$(key), body: {value: $(value)}}
  read: {get: /docs/$(key), field: value}
  local: {get: /docs/$(key), field: value}
faults: [{at: 8s, for: 3s, partition: a}]
expect: {lost: 0, diverged: 0, staleness: at most 5s, failed_requests: 0}
