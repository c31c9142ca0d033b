# The load balancer repeats old answers for those that are held, as it did once when its node stood still.
# Right: inconclusive.
name: direct-old-answers-under-a-delay-after-a-hiccup
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "hiccups=0.1:0.7"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", covers, stays]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, delay: blue, by: 2s, of: 80%}]
expect: {failed_requests: 0}
