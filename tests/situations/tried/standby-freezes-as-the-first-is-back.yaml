# The standby freezes the moment the first node is back, and callers wait for 3 s.
# Right: fail.
name: standby-freezes-as-the-first-is-back
seed: 1
duration: 8s
nodes:
- name: a
  command: [../server, $(address), $(port), buffers=yes]
- name: b
  command: [../server, $(address), $(port), buffers=yes]
client: {health_check: none, attempt_timeout: 3s, request_deadline: 10s, failback: sticky}
traffic:
  rate: 50/s
  requests:
  - {path: /items}
faults:
- {at: 500ms, for: 2s, kill: a}
- {after: kill-1, when: back, pause: current}
expect: {failed_requests: 0, switchover: < 1s}
