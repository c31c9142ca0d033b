# After the kill callers get an error text that claims to be compressed.
# Right: inconclusive.
name: standby-claims-gzip-for-an-error
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port), 'adds=Content-Encoding:gzip', body=oops]}
traffic: {rate: 30/s, requests: [{path: /, right: {has: items}}]}
faults: [{at: 1510ms, kill: a}]
expect: {failed_requests: 0}
