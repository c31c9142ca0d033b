# The standby answers an empty list with a blank in it, as Jackson prints it.
# Right: inconclusive.
name: standby-pretty-empty-list
duration: 6s
nodes:
  - {name: a, port: 8080, command: [../server, $(address), $(port), "body=[1, 2, 3]"]}
  - {name: b, port: 8081, command: [../server, $(address), $(port), "body=[ ]"]}
traffic: {rate: 30/s, requests: [{path: /list}]}
faults: [{at: 2s, kill: a}]
expect: {switchover: < 2s, failed_requests: 0}
