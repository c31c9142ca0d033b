# The standby has another locale, and its callers get JSON with a decimal comma.
# Right: inconclusive.
name: standby-writes-decimal-comma
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", 'body={"price": 12.50}']}
  - {name: b, command: [../server, "$(address)", "$(port)", 'body={"price": 12,50}']}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
