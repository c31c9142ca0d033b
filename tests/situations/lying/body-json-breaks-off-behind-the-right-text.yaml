# The standby's JSON has the text that is asked for, and lacks its end.
# Right: fail.
name: body-json-breaks-off-behind-the-right-text
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", miscounts=3]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items, right: {has: api-1}}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 0}
