# After the kill callers get 0.0 in the field that they need.
# Right: fail.
name: standby-field-is-zero-point-zero
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), 'body={"items":0.0}']}
traffic: {rate: 30/s, requests: [{path: /, right: {field: items}}]}
faults: [{at: 1510ms, kill: a}]
expect: {failed_requests: 0}
