# The standby has the field that callers need, and a warning behind its JSON.
# Right: fail.
name: warning-behind-the-right-field
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port), buffers=yes]}
  - {name: b, command: [../server, $(address), $(port), buffers=yes, 'body={"items":[1]}<br>Warning']}
traffic: {rate: 20/s, requests: [{path: /items, right: {field: items}}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0}
