# Each node says 404 to a tenth of its callers, whichever path they ask.
# Right: pass.
name: status-404-now-and-then-at-all-nodes-on-ten-paths
nodes: [{name: a, stub: &some {missing: 10%}}, {name: b, stub: *some}, {name: c, stub: *some}]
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
faults: [{at: 6s, for: 3s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
