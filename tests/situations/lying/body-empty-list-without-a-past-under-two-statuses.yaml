# The standby has no items, nobody had asked the primary, and `right` names only statuses.
# Right: inconclusive.
name: body-empty-list-without-a-past-under-two-statuses
warmup: 0s
duration: 4s
nodes:
  - {name: blue, stub: {routes: [{get: /items, body: [{id: 1, name: tea}]}]}}
  - {name: green, stub: {routes: [{get: /items, body: []}]}}
traffic: {requests: [{path: /items, right: [200, 201]}]}
faults: [{at: 0s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
