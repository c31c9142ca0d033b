# The standby gives an error in prose with status 200 and the type of JSON.
# Right: inconclusive.
name: standby-gives-prose-as-json
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port), buffers=yes]}
  - {name: b, command: [../server, $(address), $(port), buffers=yes, body=Database connection failed]}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0}
