# The only node answers its balancer alone. Once it is back nobody is harmed, though it seems dark to the end.
# Right: pass.
name: dark-to-the-end-at-a-sealed-node-that-excuses-nobody
duration: 10s
nodes: [{name: blue, port: 8080, command: [../secure, server, "$(address)", "$(port)"]}]
services:
  - {name: lb, port: 8090, command: [../balancer, "$(address)", "$(port)", "$(address.blue):$(port.blue)", seals]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 15/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 500ms, for: 500ms, kill: blue}]
expect: {failed_requests: == 0, downtime: < 9s}
