# One of two nodes never had the data, and the other is killed.
# Right: inconclusive.
name: body-always-empty-at-the-node-that-is-left
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), 'body={"items":["{long}"]}']}
  - {name: green, port: 8081, command: [../server, $(address), $(port), 'body={"items":[]}']}
client: {order: round-robin}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 2}
