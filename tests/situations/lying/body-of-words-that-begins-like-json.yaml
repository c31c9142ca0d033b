# The standby calls an excuse JSON, whose first letter might be that of null.
# Right: inconclusive.
name: body-of-words-that-begins-like-json
duration: 1s
warmup: 1s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", body=no healthy upstream]}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 215ms, kill: blue}]
expect: {failed_requests: 0}
