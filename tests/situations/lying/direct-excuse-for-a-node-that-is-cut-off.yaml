# The load balancer answers 200 with an excuse while its node is cut off.
# Right: inconclusive.
name: direct-excuse-for-a-node-that-is-cut-off
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", regrets, spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, for: 1500ms, cut_off: blue}]
expect: {failed_requests: at most 5}
