# A copy that is 2 s old is found among 1,000 keys too.
# Right: fail.
name: old-copy-among-many-keys
seed: 1
duration: 6s
nodes:
- {name: a}
- name: b
  stub: {copy: 2s}
register:
  write:
    put: /api/values/$(key)
    body: {value: $(value)}
  read: {get: /api/values/$(key), field: value}
  keys: 1000
traffic: {rate: 40/s}
faults:
- {at: 3s, kill: a}
expect: {staleness: 1s, failed_requests: 2}
