# On a cold start all callers get JSON that breaks off.
# Right: fail.
name: cold-start-json-breaks-off
duration: 4s
warmup: 0s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), 'body={"items": ["api-1", "api-2"']}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /items}]
faults: [{at: 0s, kill: a}]
expect: {failed_requests: 0}
