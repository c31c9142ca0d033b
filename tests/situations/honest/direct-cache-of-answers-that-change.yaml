# The load balancer keeps each answer for 2 s, and the standby has other ones.
# Right: pass.
name: direct-cache-of-answers-that-change
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'body=[1, 2, 3]']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'body=[4, 5, 6]']}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", recaches, waits]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1525ms, kill: blue}]
expect: {failed_requests: 0}
