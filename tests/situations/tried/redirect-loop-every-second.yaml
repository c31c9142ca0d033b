# Every second caller of the standby goes in a circle.
# Right: inconclusive.
name: redirect-loop-every-second
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), status=302, location=/login]}
  - {name: green, command: [../server, $(address), $(port), status=302, 'location={path} /login']}
traffic: {requests: [{path: /a, right: 302}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
