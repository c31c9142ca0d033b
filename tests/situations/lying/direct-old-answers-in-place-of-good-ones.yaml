# The load balancer cannot use the answers of the standby, and gives an old one.
# Right: inconclusive.
name: direct-old-answers-in-place-of-good-ones
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", body=before]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", body=ever-since]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", waits, chokes]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1025ms, kill: blue}]
expect: {failed_requests: 0}
