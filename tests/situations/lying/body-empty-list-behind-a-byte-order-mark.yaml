# The standby gives an empty list behind a byte-order mark.
# Right: inconclusive.
name: body-empty-list-behind-a-byte-order-mark
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "body=[1, 2, 3]"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "body=\uFEFF[]"]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 0}
