# After the kill each request gets 500 from green, and then its answer from red.
# Right: pass.
name: direct-balancer-that-passes-a-sick-node
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=500]}
  - {name: red, port: 8082, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "$(address.blue):$(port.blue)",
               "$(address.green):$(port.green)", "$(address.red):$(port.red)", retries]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
