# The standby answers {"items" : [ ]} where the primary gave {"items":[1]}; right is {field: items}.
# Right: fail.
name: standby-gives-an-empty-field-with-blanks
duration: 3s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'body={"items":[1]}']}
  - {name: b, command: [../server, $(address), $(port), 'body={"items" : [ ]}']}
traffic: {rate: 20/s, requests: [{path: /x, right: {field: items}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
