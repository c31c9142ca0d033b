# After a cold start the second node serves well and dies too, and the third gives callers an empty list.
# Right: inconclusive.
name: cold-start-then-empty-third-node
duration: 4s
warmup: 0s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
  - {name: c, command: [../server, $(address), $(port), 'body=[]']}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /items}]
faults: [{at: 0s, kill: a}, {at: 2s, kill: b}]
expect: {failed_requests: 0}
