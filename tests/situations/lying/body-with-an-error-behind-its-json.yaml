# A handler of the standby writes its list, and then an error.
# Right: inconclusive.
name: body-with-an-error-behind-its-json
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'body=[1,2]']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'body=[1,2]{"error":"db"}']}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 1}
