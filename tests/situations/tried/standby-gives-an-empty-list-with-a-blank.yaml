# The standby answers [ ] where the primary gave [{"id":1}]; right is 200.
# Right: inconclusive.
name: standby-gives-an-empty-list-with-a-blank
duration: 3s
nodes:
  - {name: a, stub: {routes: [{get: /x, body: '[{"id":1}]', type: 'application/json'}]}}
  - {name: b, stub: {routes: [{get: /x, body: '[ ]', type: 'application/json'}]}}
traffic: {rate: 40/s, requests: [{path: /x, right: 200}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
