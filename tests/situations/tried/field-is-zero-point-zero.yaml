# The backup gives callers 0.0 in the field that they need.
# Right: fail.
name: field-is-zero-point-zero
seed: 1
duration: 5s
nodes:
- name: a
  command: [../server, $(address), $(port), 'body={"n": 5.5}']
- name: b
  command: [../server, $(address), $(port), 'body={"n": 0.0}']
traffic:
  rate: 30/s
  requests:
  - path: /
    right: {field: n}
faults:
- {at: 1s, kill: a}
expect: {failed_requests: 0}
