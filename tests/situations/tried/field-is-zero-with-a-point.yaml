# The backup tells a price of 0.0 where callers need one.
# Right: fail.
name: field-is-zero-with-a-point
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", 'body={"price": 1.5}']}
  - {name: b, command: [../server, "$(address)", "$(port)", 'body={"price": -0.0}']}
traffic: {rate: 30/s, requests: [{path: /x, right: {field: price}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: at most 1}
