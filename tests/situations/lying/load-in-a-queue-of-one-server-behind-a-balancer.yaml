# blue answers ever more slowly, and green is as quick as ever.
# Right: inconclusive.
name: load-in-a-queue-of-one-server-behind-a-balancer
warmup: 0s
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", tires=0.005]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 200ms, for: 300ms, delay: green, by: 10ms}]
expect: {failed_requests: 0, latency.max: < 2s}
