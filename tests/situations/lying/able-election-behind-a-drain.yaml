# Callers leave a node that closes its port. The other one needs it, and fails for 2 s once it has ended.
# Right: inconclusive.
name: able-election-behind-a-drain
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", closes=2]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)",
       'follows=$(address.blue):$(port.blue)']}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', checks]}
client: {direct: 'http://127.0.0.1:8090'}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 500ms, terminate: blue}]
expect: {switchover: < 1s, relapses: at most 1, failed_requests: at most 99}
