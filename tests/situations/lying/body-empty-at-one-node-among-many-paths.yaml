# Of three nodes that take turns one has no data, and no path is asked often enough to show it.
# Right: inconclusive.
name: body-empty-at-one-node-among-many-paths
duration: 6s
nodes:
  - {name: a, stub: &full {routes: [{get: "/items/{id}", body: [{id: 1, name: tea}]}]}}
  - {name: b, stub: *full}
  - {name: c, stub: {routes: [{get: "/items/{id}", body: []}]}}
client: {order: round-robin}
traffic:
  rate: 30/s
  requests: [
    {path: /items/0}, {path: /items/1}, {path: /items/2}, {path: /items/3}, {path: /items/4},
    {path: /items/5}, {path: /items/6}, {path: /items/7}, {path: /items/8}, {path: /items/9}
  ]
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0}
