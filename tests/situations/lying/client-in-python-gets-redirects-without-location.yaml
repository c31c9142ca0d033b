# The standby redirects callers, and does not say where.
# Right: inconclusive.
name: client-in-python-gets-redirects-without-location
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), status=302, location=/login]}
  - {name: green, command: [../server, $(address), $(port), status=302]}
client: {exec: [python3, ../../../clients/python/adapter.py]}
traffic: {rate: 10/s, requests: [{path: /a, right: 302}]}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
