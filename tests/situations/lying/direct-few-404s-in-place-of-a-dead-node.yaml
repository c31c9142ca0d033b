# The load balancer lacks its error page, so that the few callers of the outage get 404.
# Right: inconclusive.
name: direct-few-404s-in-place-of-a-dead-node
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", misses, stays]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 3/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1100ms, for: 500ms, kill: blue}]
expect: {failed_requests: 0}
