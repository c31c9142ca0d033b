# The standby answers {"total":0.0} where the primary gave {"total":12.5}; right is {field: total}.
# Right: fail.
name: standby-gives-a-field-of-zero
duration: 3s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'body={"total":12.5}']}
  - {name: b, command: [../server, $(address), $(port), 'body={"total":0.0}']}
traffic: {rate: 20/s, requests: [{path: /x, right: {field: total}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
