# One of two servers answers an empty list all along.
# Right: inconclusive.
name: status-one-server-is-hollow-from-the-start
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "body=[]"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin, health_check: {path: /health}}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1025ms, kill: blue}]
expect: {failed_requests: at most 5}
