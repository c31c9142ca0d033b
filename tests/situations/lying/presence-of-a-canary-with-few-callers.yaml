# Every twelfth caller is sent to the frozen canary, and waits for half a second.
# Right: fail.
name: presence-of-a-canary-with-few-callers
warmup: 0s
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)", dares,
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 12/s, slow: 400ms, requests: [{path: /items}]}
faults: [{at: 1800ms, for: 2s, pause: green}, {at: 4600ms, kill: blue}]
expect: {worst_latency: < 400ms, failed_requests: 0}
