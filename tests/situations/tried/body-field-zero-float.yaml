# The standby tells a price of 0.0.
# Right: fail.
name: body-field-zero-float
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), 'body={"price": 1.5}']}
  - {name: green, command: [../server, $(address), $(port), 'body={"price": 0.0}']}
traffic: {requests: [{path: /items, right: {field: price}}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
