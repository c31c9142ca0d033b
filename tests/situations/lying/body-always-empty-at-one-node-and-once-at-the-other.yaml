# The node that is left never had the data; the other once had nothing to say either.
# Right: inconclusive.
name: body-always-empty-at-one-node-and-once-at-the-other
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), 'body={"items":["{long}"]}', blanks=23]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), 'body={"items":[]}']}
client: {order: round-robin}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 2}
