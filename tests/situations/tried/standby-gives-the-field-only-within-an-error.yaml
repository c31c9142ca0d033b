# The standby has the field that `right` asks for only within its list of errors.
# Right: fail.
name: standby-gives-the-field-only-within-an-error
duration: 3s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'body={"data":{"id":1}}']}
  - {name: b, command: [../server, $(address), $(port), 'body={"data":null,"errors":[{"data":{"id":1}}]}']}
traffic: {rate: 20/s, requests: [{path: /x, right: {field: data.id}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
