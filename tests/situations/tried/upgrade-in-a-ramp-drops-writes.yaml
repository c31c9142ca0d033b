# During a ramp the new version drops writes while it is new.
# Right: fail.
name: upgrade-in-a-ramp-drops-writes
duration: 6s
nodes:
  - {name: a, command: &old [../store, $(address), $(port), $(dir)]}
  - {name: b, command: *old}
client: {order: round-robin, eject_for: 200ms}
traffic: {rate: [5/s, {at: 0s, rate: 40/s, over: 4s}]}
register: {write: {put: /docs/$(key), body: {note: $(value)}}, read: {get: /docs/$(key), field: note}}
faults: [{at: 1s, upgrade: all, to: {command: [../store, $(address), $(port), $(dir), drops]}, each: 2s}]
expect: {lost: 0, failed_requests: at most 4}
