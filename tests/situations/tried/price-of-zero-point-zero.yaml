# After the kill, callers get a price of 0.0 where they need one.
# Right: fail.
name: price-of-zero-point-zero
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port), buffers=yes, 'body={"price": 4.5}']}
  - {name: b, command: [../server, $(address), $(port), buffers=yes, 'body={"price": 0.0}']}
traffic: {rate: 20/s, requests: [{path: /items, right: {field: price}}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0}
