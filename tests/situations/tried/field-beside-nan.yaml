# The standby gives the right field, and NaN beside it.
# Right: inconclusive.
name: field-beside-nan
seed: 1
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'body={"a":5}']}
  - {name: b, command: [../server, $(address), $(port), 'body={"a":5,"b":NaN}']}
traffic: {rate: 20/s, requests: [{path: /f, right: {field: a}}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0}
