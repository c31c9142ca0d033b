# The standby has no items, and nobody had asked the primary.
# Right: inconclusive.
name: body-empty-list-without-a-past
warmup: 0s
duration: 4s
nodes:
  - {name: blue, stub: {routes: [{get: /items, body: [{id: 1, name: tea}]}]}}
  - {name: green, stub: {routes: [{get: /items, body: []}]}}
traffic: {requests: [{path: /items}]}
faults: [{at: 0s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
