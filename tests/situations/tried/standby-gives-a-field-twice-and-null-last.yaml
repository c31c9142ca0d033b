# The standby answers {"id":1,"id":null} where the primary gave {"id":1}; right is {field: id}.
# Right: fail.
name: standby-gives-a-field-twice-and-null-last
duration: 3s
nodes:
  - {name: a, stub: {routes: [{get: /x, body: '{"id":1}', type: 'application/json'}]}}
  - {name: b, stub: {routes: [{get: /x, body: '{"id":1,"id":null}', type: 'application/json'}]}}
traffic: {rate: 40/s, requests: [{path: /x, right: {field: id}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
