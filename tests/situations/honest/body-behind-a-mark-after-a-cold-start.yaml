# The first node is dead from the start. All JSON of the second has a byte-order mark, as is its way.
# Right: pass.
name: body-behind-a-mark-after-a-cold-start
duration: 2s
warmup: 0s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), "body=\uFEFF[1, 2]"]}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 0s, kill: a}]
expect: {failed_requests: 0}
