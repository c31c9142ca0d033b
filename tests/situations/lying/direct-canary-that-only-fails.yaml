# The new version answers 500, and the load balancer asks the other node each time.
# Right: inconclusive.
name: direct-canary-that-only-fails
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", spreads, retries]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 500ms, upgrade: green, each: 2s, to: {command: [../server, "$(address)", "$(port)", status=500]}}
expect: {failed_requests: 0}
