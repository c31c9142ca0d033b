# The load balancer serves a file itself, for which nobody has asked before the fault.
# Right: pass.
name: direct-rare-file-first-asked-under-the-fault
duration: 5s
nodes: [{name: blue, port: 8080}, {name: green, port: 8081}]
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", serves]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s, slow: 3s, requests: [{path: /api/providers, weight: 20}, {path: /icon}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
