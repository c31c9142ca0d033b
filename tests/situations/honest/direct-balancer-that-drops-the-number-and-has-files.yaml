# A load balancer passes on no X-Request-Id, and has always had the icon itself.
# Right: pass.
name: direct-balancer-that-drops-the-number-and-has-files
duration: 3500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", forgets, serves]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 2s, requests: [{path: /items, weight: 3}, {path: /icon}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
