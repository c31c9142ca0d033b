# The nodes say 404 now and then, and the load balancer passes that on across a restart.
# Right: pass.
name: direct-404s-of-the-nodes-themselves
duration: 4s
nodes:
  - {name: blue, port: 8080, stub: {missing: 10%}}
  - {name: green, port: 8081, stub: {missing: 10%}}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 50/s, slow: 3s}
faults: [{at: 1500ms, for: 500ms, kill: blue}]
expect: {failed_requests: 0}
