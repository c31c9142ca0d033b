# The standby answers {"id":1,"id":null} where the primary gave {"id":1}; right is {field: id}.
# Right: fail.
name: standby-gives-a-field-twice-and-null-last
duration: 3s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'body={"id":1}']}
  - {name: b, command: [../server, $(address), $(port), 'body={"id":1,"id":null}']}
traffic: {rate: 20/s, requests: [{path: /x, right: {field: id}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
