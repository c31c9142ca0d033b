# The JSON of the standby has the field, and no end.
# Right: fail.
name: body-cut-behind-its-field
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'body={"from": "here", "']}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items, right: {field: from}}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
