# Two requests are under way at the kill, and the load balancer answers them by itself.
# Right: inconclusive.
name: direct-balancer-that-covers-those-under-way
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", cold=0.15]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090, command: [../balancer, "$(address)", "$(port)",
       "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", covers]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 1020ms, kill: blue}]
expect: {failed_requests: 0}
