# The standby answers {"data":"id"} where the primary gave {"data":{"id":1}}; right is {field: data.id}.
# Right: fail.
name: standby-gives-a-string-where-the-field-should-be
duration: 3s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'body={"data":{"id":1}}']}
  - {name: b, command: [../server, $(address), $(port), 'body={"data":"id"}']}
traffic: {rate: 20/s, requests: [{path: /x, right: {field: data.id}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
