# A byte-order mark and a stray comma are usual, and the standby adds NaN.
# Right: inconclusive.
name: body-gains-nan-behind-a-usual-mark-and-comma
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), "body=\uFEFF[1,]"]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), "body=\uFEFF[NaN,]"]}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 2}
