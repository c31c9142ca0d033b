# Since the rate rose, half of all callers get an excuse with status 200.
# Right: inconclusive.
name: load-that-the-balancer-answers-before-the-fault
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", limits]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: [20/s, {at: 1s, rate: 80/s}], slow: 3s, requests: [{path: /items}]}
faults: [{at: 4s, kill: blue}]
expect: {failed_requests: at most 5}
