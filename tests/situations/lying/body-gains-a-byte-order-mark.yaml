# The standby puts a byte-order mark before its JSON, which many readers refuse.
# Right: inconclusive.
name: body-gains-a-byte-order-mark
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), "body=[1]"]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), "body=\uFEFF[1]"]}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 2}
