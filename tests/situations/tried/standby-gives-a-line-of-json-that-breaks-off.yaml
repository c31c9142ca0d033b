# The standby answers {"id":1 where the primary gave {"id":1}; right is 200.
# Right: inconclusive.
name: standby-gives-a-line-of-json-that-breaks-off
duration: 3s
nodes:
  - {name: a, stub: {routes: [{get: /x, body: '{"id":1}', type: 'application/x-ndjson'}]}}
  - {name: b, stub: {routes: [{get: /x, body: '{"id":1', type: 'application/x-ndjson'}]}}
traffic: {rate: 40/s, requests: [{path: /x, right: 200}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
