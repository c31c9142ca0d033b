# The standby has 0.0 in the field that is asked for.
# Right: fail.
name: body-with-a-real-zero-in-its-field
duration: 2s
nodes:
  - {name: blue, port: 8080,
     command: [../server, "$(address)", "$(port)", 'body={"data": {"id": 5}, "more": [1]}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'body={"data": {"id": 0.0}}']}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items, right: {field: data.id}}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 0}
