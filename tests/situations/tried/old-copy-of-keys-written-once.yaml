# A copy that is 2 s old is found where keys are only created.
# Right: fail.
name: old-copy-of-keys-written-once
seed: 1
duration: 6s
nodes:
- {name: a}
- name: b
  stub: {copy: 2s}
register:
  create:
    put: /api/values/$(key)
    body: {value: $(value)}
  read: {get: /api/values/$(key), field: value}
traffic: {rate: 40/s}
faults:
- {at: 3s, kill: a}
expect: {staleness: 1s, failed_requests: 2}
