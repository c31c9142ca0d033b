# On a cold start callers get a page for people from the standby, until the primary is back.
# Right: inconclusive.
name: cold-start-page-until-primary-is-back
duration: 6s
warmup: 0s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), 'type=text/html', 'body=<html>We will be back soon, thank you for waiting</html>']}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /items}]
faults: [{at: 0s, for: 2s, kill: a}]
expect: {failed_requests: 0}
