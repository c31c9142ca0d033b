# One node says 404 to a third of its callers, from the start, and the others to none.
# Right: inconclusive.
name: one-node-of-three-lacks-a-third-of-twenty-paths
duration: 10s
nodes: [{name: a}, {name: b, stub: {missing: 30%}}, {name: c}]
client: {order: round-robin}
traffic:
  rate: 50/s
  requests:
    - {path: /api/providers/1/seats}
    - {path: /api/providers/2/seats}
    - {path: /api/providers/3/seats}
    - {path: /api/providers/4/seats}
    - {path: /api/providers/5/seats}
    - {path: /api/providers/6/seats}
    - {path: /api/providers/7/seats}
    - {path: /api/providers/8/seats}
    - {path: /api/providers/9/seats}
    - {path: /api/providers/10/seats}
    - {path: /api/providers/11/seats}
    - {path: /api/providers/12/seats}
    - {path: /api/providers/13/seats}
    - {path: /api/providers/14/seats}
    - {path: /api/providers/15/seats}
    - {path: /api/providers/16/seats}
    - {path: /api/providers/17/seats}
    - {path: /api/providers/18/seats}
    - {path: /api/providers/19/seats}
    - {path: /api/providers/20/seats}
faults: [{at: 6s, for: 3s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
