# Writers get an empty answer in place of their order.
# Right: inconclusive.
name: empty-answers-to-writes
duration: 6s
nodes:
  - {name: a, stub: {routes: [{post: /i, body: {id: 12345}}]}}
  - {name: b, stub: {routes: [{post: /i, body: {}}]}}
traffic: {requests: [{method: POST, path: /i, right: 200}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 2}
