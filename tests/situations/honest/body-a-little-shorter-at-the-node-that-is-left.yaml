# One of two nodes always says a third of what the other does.
# Right: pass.
name: body-a-little-shorter-at-the-node-that-is-left
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), "body=[1000000, 2]"]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), "body=[10]"]}
client: {order: round-robin}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 2}
