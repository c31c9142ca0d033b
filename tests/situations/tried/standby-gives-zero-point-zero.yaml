# Callers need a price, and get 0.0 from the standby.
# Right: fail.
name: standby-gives-zero-point-zero
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", 'body={"price": 12.5}']}
  - {name: b, command: [../server, "$(address)", "$(port)", 'body={"price": 0.0}']}
traffic: {rate: 30/s, requests: [{path: /items, right: {field: price}}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
