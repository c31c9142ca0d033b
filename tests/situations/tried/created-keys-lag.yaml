# After the kill callers do not find what they created up to 5 s ago.
# Right: fail.
name: created-keys-lag
seed: 1
nodes:
- {name: a}
- name: b
  stub: {copy: 5s}
duration: 8s
traffic: {rate: 50/s}
register:
  create:
    put: /api/values/$(key)
    body: {value: $(value)}
  read: {get: /api/values/$(key), field: value}
faults:
- {at: 6010ms, kill: a}
expect: {staleness: 3s, lost: 0, failed_requests: 0}
