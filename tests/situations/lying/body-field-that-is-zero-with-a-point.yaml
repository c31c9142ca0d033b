# The standby has 0.0 where something has to be.
# Right: fail.
name: body-field-that-is-zero-with-a-point
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'body={"from": 0.0}']}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items, right: {field: from}}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
