# Two clients are ordered to a node that lacks their writes.
# Right: fail.
name: two-clients-ordered-away-from-writes
seed: 1
duration: 6s
nodes:
- name: a
  command: [../server, $(address), $(port)]
- name: b
  command: [../server, $(address), $(port)]
traffic:
  rate: 40/s
  requests:
  - method: POST
    path: /w
    idempotent: true
    body: {id: $(request), v: x}
  - {path: /x}
verify: {get: /kv/$(request), field: v}
client: {instances: 2, failback: sticky}
faults:
- {at: 2s, switch_to: b}
expect: {failed_requests: 0, lost: 0}
