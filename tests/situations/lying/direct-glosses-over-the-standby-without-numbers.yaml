# The standby says 500, and a load balancer that passes on no X-Request-Id gives an old answer in its place.
# Right: inconclusive.
name: direct-glosses-over-the-standby-without-numbers
duration: 3500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=500]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", forgets, glosses]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
