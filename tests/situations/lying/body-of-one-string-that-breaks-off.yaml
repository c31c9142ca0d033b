# The JSON of the standby is one string, without its end.
# Right: fail.
name: body-of-one-string-that-breaks-off
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'body="hello world"']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'body="hello w']}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 1}
