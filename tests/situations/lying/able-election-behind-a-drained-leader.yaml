# The leader closes its port and leads on. Its follower fails for 2 s once it has ended.
# Right: fail.
name: able-election-behind-a-drained-leader
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", closes=2]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)",
       leads=99, 'follows=$(address.blue):$(port.blue)']}
services:
  - {name: front, port: 8090, command: [../balancer, $(address), $(port), '$(address.blue):$(port.blue)',
       '$(address.green):$(port.green)', checks]}
client: {direct: 'http://127.0.0.1:8090'}
leader: {get: /role, field: leads, is: "1"}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 500ms, terminate: leader}]
expect: {switchover: < 1s, failed_requests: at most 99}
