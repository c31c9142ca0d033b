# The operator takes the first node out, and the other one has nothing for anybody.
# Right: inconclusive.
name: budget-of-failures-that-go-on-since-a-node-was-isolated
duration: 8s
nodes:
  - {name: blue, stub: {routes: [{get: /items, body: [{id: 1}]}]}}
  - {name: green}   # lacks the route: 404 for everybody
traffic: {rate: 20/s, requests: [{path: /items, right: 200}]}
faults: [{at: 5s, isolate: blue}]
expect: {failed_requests: at most 100}
