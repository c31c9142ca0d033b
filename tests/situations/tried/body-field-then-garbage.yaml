# The standby prints a warning behind its JSON.
# Right: fail.
name: body-field-then-garbage
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), 'body={"price": 1}']}
  - {name: green, command: [../server, $(address), $(port), 'body={"price": 1}<b>Warning</b>']}
traffic: {requests: [{path: /items, right: {field: price}}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
