# A short reset leaves a few of ten sticky clients on a standby that says 404.
# Right: inconclusive.
name: instances-some-get-404
duration: 5s
nodes:
  - {name: a, port: 8081, command: [../server, $(address), $(port)]}
  - {name: b, port: 8082, command: [../server, $(address), $(port), status=404]}
traffic: {rate: 40/s, requests: [{path: /items}]}
client: {instances: 10, failback: sticky}
faults: [{at: 2010ms, for: 80ms, reset: a}]
expect: {failed_requests: 0}
