# The standby gives a list of one blank in the field that callers need.
# Right: fail.
name: field-is-a-blank-list
seed: 1
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'body={"a":5}']}
  - {name: b, command: [../server, $(address), $(port), 'body={"a":[ ]}']}
traffic: {rate: 20/s, requests: [{path: /f, right: {field: a}}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0}
