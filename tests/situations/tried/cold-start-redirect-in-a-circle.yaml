# On a cold start all callers are sent to the path that they asked for.
# Right: inconclusive.
name: cold-start-redirect-in-a-circle
duration: 4s
warmup: 0s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), 'status=302', 'location={path}']}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /go, right: 302}]
faults: [{at: 0s, kill: a}]
expect: {failed_requests: 0}
