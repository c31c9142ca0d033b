# The first node is dead from the start, and no browser can read what the second one says.
# Right: inconclusive.
name: body-with-nan-after-a-cold-start
duration: 2s
warmup: 0s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), 'body={"mean": NaN}']}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 0s, kill: a}]
expect: {failed_requests: 0}
