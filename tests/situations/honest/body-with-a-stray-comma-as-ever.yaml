# The JSON of both nodes has a comma too many.
# Right: pass.
name: body-with-a-stray-comma-as-ever
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "body=[[1,],2.5]"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "body=[[1,],null]"]}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 1}
