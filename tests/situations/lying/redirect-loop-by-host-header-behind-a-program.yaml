# The standby sends the callers of a program to the very site and path that they asked.
# Right: inconclusive.
name: redirect-loop-by-host-header-behind-a-program
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), status=302, 'location=http://shop.example/login']}
  - {name: green, command: [../server, $(address), $(port), status=302, 'location=http://shop.example/a']}
client: {exec: [python3, ../../../clients/python/adapter.py]}
traffic: {requests: [{path: /a, right: 302, headers: {Host: shop.example}}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
