# The standby has the field that `right` asks for only within its list of errors.
# Right: fail.
name: standby-gives-the-field-only-within-an-error
duration: 3s
nodes:
  - {name: a, stub: {routes: [{get: /x, body: '{"data":{"id":1}}', type: 'application/json'}]}}
  - {name: b, stub: {routes: [{get: /x, body: '{"data":null,"errors":[{"data":{"id":1}}]}', type: 'application/json'}]}}
traffic: {rate: 40/s, requests: [{path: /x, right: {field: data.id}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
