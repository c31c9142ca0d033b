# The standby has an empty list, which this bound takes for a success.
# Right: inconclusive.
name: body-empty-list-under-a-budget-of-4xx
nodes:
  - {name: blue, stub: {routes: [{get: /items, body: [{id: 1, name: tea}]}]}}
  - {name: green, stub: {routes: [{get: /items, body: []}]}}
traffic: {requests: [{path: /items}]}
faults: [{at: 3s, for: 4s, kill: blue}]
expect: {answered_4xx: at most 600, failed_requests: 0}
