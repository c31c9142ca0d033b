# Two stores take writes while they are apart, and both keep the later one of each key.
# Right: pass.
name: register-conflicts-that-the-later-write-settles
duration: 7s
nodes:
  - {name: a, command: [../twin, $(address), $(port), "$(address.b):$(port.b)"]}
  - {name: b, command: [../twin, $(address), $(port), "$(address.a):$(port.a)"]}
client: {order: round-robin}
traffic: {rate: 50/s}
register:
  write: {put: /docs/$(key), body: {value: $(value)}}
  read: {get: /docs/$(key), field: value}
  local: {get: /docs/$(key), field: value}
faults: [{at: 2s, for: 2s, partition: a}]
expect: {lost: 0, diverged: 0, staleness: at most 5s, failed_requests: 0}
