# All callers get their field, beside a number of more than 64 bits.
# Right: pass.
name: body-field-beside-huge-number
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), 'body={"price": 1}']}
  - {name: green, command: [../server, $(address), $(port), 'body={"price": 1, "id": 18446744073709551615}']}
traffic: {requests: [{path: /items, right: {field: price}}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
