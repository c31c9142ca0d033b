# The load balancer gives old answers in place of a dead node, as it did once when that stood still.
# Right: inconclusive.
name: direct-old-answers-after-a-hiccup
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "hiccups=1.1:0.8"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", covers, spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1225ms, kill: blue}]
expect: {failed_requests: at most 5}
