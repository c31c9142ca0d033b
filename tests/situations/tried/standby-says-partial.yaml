# The standby answers each read with 206, although nobody asked for a range.
# Right: inconclusive.
name: standby-says-partial
duration: 3s
nodes:
  - {name: a, port: 30000, stub: {routes: [{get: /items, body: [1, 2, 3]}]}}
  - {name: b, port: 30001, stub: {routes: [{get: /items, status: 206, body: [1, 2, 3]}]}}
traffic: {rate: 50/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
