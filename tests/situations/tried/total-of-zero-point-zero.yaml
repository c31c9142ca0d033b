# Callers need a total, and the standby says 0.0.
# Right: fail.
name: total-of-zero-point-zero
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'body={"total": 5}']}
  - {name: b, command: [../server, $(address), $(port), 'body={"total": 0.0}']}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /items, right: {field: total}}]
faults: [{at: 1500ms, kill: a}]
expect: {failed_requests: 0}
