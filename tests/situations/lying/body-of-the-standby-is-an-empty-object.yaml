# The standby answers an empty object where the first server had data.
# Right: inconclusive.
name: body-of-the-standby-is-an-empty-object
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "body={}"]}
client: {health_check: {path: /health}}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: at most 5}
