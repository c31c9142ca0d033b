# Callers get empty lists while downtime and 4xx are bounded.
# Right: inconclusive.
name: empty-lists-beside-downtime
duration: 6s
nodes:
  - {name: a, stub: {routes: [{get: /i, body: [1, 2, 3]}]}}
  - {name: b, stub: {routes: [{get: /i, body: []}]}}
traffic: {requests: [{path: /i}]}
faults: [{at: 2s, kill: a}]
expect: {downtime: < 1s, answered_4xx: 0, success_ratio: 99%, successes: at least 500}
