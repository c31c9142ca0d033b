# After the kill callers get 204 and no body, where they need a field.
# Right: fail.
name: standby-says-204-for-a-field
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), status=204, body=]}
traffic: {rate: 30/s, requests: [{path: /, right: {field: items}}]}
faults: [{at: 1510ms, kill: a}]
expect: {failed_requests: 0}
