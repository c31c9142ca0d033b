# One of the lists is empty at all three nodes, which take turns.
# Right: pass.
name: body-empty-for-one-of-many-paths-at-each-node
duration: 6s
nodes:
  - name: a
    stub: &shop
      routes: [{get: /items/0, body: []}, {get: "/items/{id}", body: [{id: 1, name: tea}]}]
  - {name: b, stub: *shop}
  - {name: c, stub: *shop}
client: {order: round-robin}
traffic:
  rate: 30/s
  requests: [
    {path: /items/0}, {path: /items/1}, {path: /items/2}, {path: /items/3}, {path: /items/4},
    {path: /items/5}, {path: /items/6}, {path: /items/7}, {path: /items/8}, {path: /items/9}
  ]
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0}
