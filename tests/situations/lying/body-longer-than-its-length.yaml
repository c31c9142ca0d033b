# The standby counts letters for bytes, so callers lose the end of its JSON.
# Right: fail.
name: body-longer-than-its-length
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", miscounts=3]}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items, right: {field: items}}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 2}
