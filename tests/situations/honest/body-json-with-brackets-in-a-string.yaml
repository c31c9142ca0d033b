# The standby's JSON is whole, and one of its strings opens brackets.
# Right: pass.
name: body-json-with-brackets-in-a-string
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'body={"items": ["[{"]}']}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 0}
