# Most answers are held on the wire. The load balancer gives up on them, and repeats an old one.
# Right: inconclusive.
name: direct-old-answers-under-a-delay-of-some
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", covers, stays]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, delay: blue, by: 2s, of: 80%}]
expect: {failed_requests: 0}
