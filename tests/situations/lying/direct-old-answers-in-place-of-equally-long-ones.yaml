# The load balancer gives an old answer in place of each of the standby, which is as long.
# Right: inconclusive.
name: direct-old-answers-in-place-of-equally-long-ones
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", body=older, whole=at-once]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", body=newer, whole=at-once]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", waits, chokes]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1025ms, kill: blue}]
expect: {failed_requests: 0}
