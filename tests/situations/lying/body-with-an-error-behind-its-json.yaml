# The standby prints an error behind its JSON.
# Right: fail.
name: body-with-an-error-behind-its-json
duration: 2s
nodes:
  - {name: blue, port: 8080,
     command: [../server, "$(address)", "$(port)", 'body={"data": {"id": 5}, "more": [1]}']}
  - {name: green, port: 8081,
     command: [../server, "$(address)", "$(port)", 'body={"data": {"id": 5}}<b>Fatal error</b>']}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items, right: {field: data.id}}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 0}
