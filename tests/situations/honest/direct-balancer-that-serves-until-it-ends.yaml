# The load balancer takes everybody for 1.5 s after its signal, and is then back at once.
# Right: pass.
name: direct-balancer-that-serves-until-it-ends
duration: 6s
nodes: [{name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}]
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "$(address.blue):$(port.blue)", lingers]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 500ms, restart: lb}]
expect: {failed_requests: at most 60}
