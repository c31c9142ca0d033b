# The primary says 503 for 2 s when its spare is killed.
# Right: fail.
name: primary-mourns-spare
duration: 6s
nodes:
  - {name: a, port: 8080, command: [../server, $(address), $(port), "follows=$(address.b):$(port.b)"]}
  - {name: b, port: 8081, command: [../server, $(address), $(port)]}
traffic: {rate: 30/s, requests: [{path: /x}]}
expect: {switchover: 1s, failed_requests: 100}
faults: [{at: 1s, for: 4s, kill: b}]
