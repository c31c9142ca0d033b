# Since the rate rose, the load balancer answers half of the callers itself.
# Right: inconclusive.
name: direct-excuse-after-a-rise-without-a-fault
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", limits]}
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: [20/s, {at: 1s, rate: 80/s}]
  slow: 3s
  requests: [{path: /items}]
expect: {failed_requests: at most 5}
