# The standby answers {"items" : [ ]} where the primary gave {"items":[1]}; right is {field: items}.
# Right: fail.
name: standby-gives-an-empty-field-with-blanks
duration: 3s
nodes:
  - {name: a, stub: {routes: [{get: /x, body: '{"items":[1]}', type: 'application/json'}]}}
  - {name: b, stub: {routes: [{get: /x, body: '{"items" : [ ]}', type: 'application/json'}]}}
traffic: {rate: 40/s, requests: [{path: /x, right: {field: items}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
