# The standby prints a warning before its JSON.
# Right: inconclusive.
name: body-json-behind-a-warning
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'body={"n": 4}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'body=Warning: no cache {"n": 4}']}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 725ms, kill: blue}]
expect: {failed_requests: at most 2}
