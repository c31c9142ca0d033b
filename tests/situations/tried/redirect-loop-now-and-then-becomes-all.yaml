# One caller in ten went in a circle, and now all do.
# Right: inconclusive.
name: redirect-loop-now-and-then-becomes-all
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), status=302, 'location={path} /l /l /l /l /l /l /l /l /l']}
  - {name: green, command: [../server, $(address), $(port), status=302, 'location={path}']}
traffic: {requests: [{path: /a, right: 302}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
