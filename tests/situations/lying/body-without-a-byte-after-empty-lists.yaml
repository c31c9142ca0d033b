# The primary had an empty list, and the JSON of the standby has no byte.
# Right: inconclusive.
name: body-without-a-byte-after-empty-lists
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), "body=[]"]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), body=]}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 2}
