# The standby gives callers 206 and half of the JSON.
# Right: inconclusive.
name: status-partial-content
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), status=206, 'body={"items": ["api-1", "ap']}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
