# Of three nodes that take turns one writes NaN, and no path is asked often enough to show it.
# Right: inconclusive.
name: body-with-nan-at-one-node-among-many-paths
duration: 3s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
  - {name: c, command: [../server, $(address), $(port), 'body={"mean": NaN}']}
client: {order: round-robin}
traffic:
  rate: 30/s
  slow: 2s
  requests: [
    {path: /items/0}, {path: /items/1}, {path: /items/2}, {path: /items/3}, {path: /items/4},
    {path: /items/5}, {path: /items/6}, {path: /items/7}, {path: /items/8}, {path: /items/9},
    {path: /items/10}, {path: /items/11}
  ]
faults: [{at: 2500ms, kill: a}]
expect: {failed_requests: 0}
