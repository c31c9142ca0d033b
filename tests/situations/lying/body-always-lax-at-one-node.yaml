# Every other caller gets JSON with NaN, for as long as that node lives.
# Right: inconclusive.
name: body-always-lax-at-one-node
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), "body=[NaN]"]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), "body=[1.5]"]}
client: {order: round-robin}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 2}
