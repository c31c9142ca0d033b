# The standby sends callers back by a relative address.
# Right: inconclusive.
name: redirect-loop-relative
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), status=302, location=/login]}
  - {name: green, command: [../server, $(address), $(port), status=302, location=./a#x]}
traffic: {requests: [{path: /a, right: 302}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
