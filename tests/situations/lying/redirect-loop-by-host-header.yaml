# The standby sends callers to the very site and path that they asked.
# Right: inconclusive.
name: redirect-loop-by-host-header
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), status=302, 'location=http://shop.example/login']}
  - {name: green, command: [../server, $(address), $(port), status=302, 'location=http://shop.example/a']}
traffic: {requests: [{path: /a, right: 302, headers: {Host: shop.example}}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
