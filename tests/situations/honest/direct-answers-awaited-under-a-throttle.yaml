# The wire is thin, and the load balancer waits for each answer.
# Right: pass.
name: direct-answers-awaited-under-a-throttle
duration: 3s # In the last 2 s the step of the throttle would be most of the way to a growing queue.
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", waits]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, throttle: blue, rate: 1000B/s}]
expect: {failed_requests: 0}
