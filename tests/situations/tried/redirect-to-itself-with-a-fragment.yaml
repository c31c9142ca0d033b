# The standby sends callers to the path that they asked for, with a fragment behind it.
# Right: inconclusive.
name: redirect-to-itself-with-a-fragment
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port), 'status=302', 'location=/done']}
  - {name: b, command: [../server, $(address), $(port), 'status=302', 'location=/go#login']}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /go, right: 302}]
faults: [{at: 1500ms, kill: a}]
expect: {failed_requests: 0}
