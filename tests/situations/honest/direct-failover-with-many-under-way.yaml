# A dozen callers wait at the node that is killed, and all are sent on.
# Right: pass.
name: direct-failover-with-many-under-way
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", cold=0.3]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", cold=0.3]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", waits]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 40/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, kill: blue}]
expect: {switchover: < 2s, failed_requests: 0}
