# The standby has an empty list, which this bound takes for a success.
# Right: inconclusive.
name: body-empty-list-under-downtime
nodes:
  - {name: blue, stub: {routes: [{get: /items, body: [{id: 1, name: tea}]}]}}
  - {name: green, stub: {routes: [{get: /items, body: []}]}}
traffic: {requests: [{path: /items}]}
faults: [{at: 3s, for: 4s, kill: blue}]
expect: {downtime: < 1s}
