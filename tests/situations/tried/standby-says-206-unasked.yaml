# After the kill callers get 206 although they asked for no range.
# Right: inconclusive.
name: standby-says-206-unasked
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), status=206]}
traffic: {rate: 30/s, requests: [{path: /, }]}
faults: [{at: 1510ms, kill: a}]
expect: {failed_requests: 0}
