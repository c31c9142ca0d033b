# After the kill callers get their JSON with an error text behind it.
# Right: fail.
name: standby-appends-an-error-to-json
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), 'body={"items":[1]} Fatal error']}
traffic: {rate: 30/s, requests: [{path: /, right: {field: items}}]}
faults: [{at: 1510ms, kill: a}]
expect: {failed_requests: 0}
