# Green only gets copies of what blue answers. It is killed, and blue has no backup at all.
# Right: inconclusive.
name: direct-mirror-taken-for-the-server
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", mirrors]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, for: 1500ms, kill: green}]
expect: {switchover: < 500ms, failed_requests: 0}
