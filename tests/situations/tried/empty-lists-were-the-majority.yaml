# Most callers got empty lists, and since the fault all do.
# Right: inconclusive.
name: empty-lists-were-the-majority
duration: 6s
nodes:
  - {name: a, stub: {routes: [{get: /i, body: [1, 2, 3]}]}}
  - {name: b, stub: {routes: [{get: /i, body: []}]}}
  - {name: c, stub: {routes: [{get: /i, body: []}]}}
client: {order: round-robin}
traffic: {requests: [{path: /i}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0}
