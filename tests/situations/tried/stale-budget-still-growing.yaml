# After the kill callers read overwritten values to the end, within their budget so far.
# Right: inconclusive.
name: stale-budget-still-growing
seed: 1
duration: 5s
nodes:
- {name: a}
- name: b
  stub: {copy: 500ms}
traffic: {rate: 50/s}
register:
  write:
    put: /api/values/$(key)
    body: {value: $(value)}
  read: {get: /api/values/$(key), field: value}
faults:
- {at: 2010ms, kill: a}
expect: {stale_reads: 100, lost: 0, failed_requests: 0}
