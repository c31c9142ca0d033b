# The load balancer takes turns with its servers, and one of them dies.
# Right: pass.
name: direct-balancer-that-takes-turns
duration: 3500ms
nodes: 2
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.primary):$(port.primary)", "$(address.backup-1):$(port.backup-1)", spreads]}
client: {direct: "http://127.0.0.1:8090", order: round-robin}
traffic: {rate: 30/s, slow: 1s}
faults:
  - {at: 1s, for: 2s, kill: backup-1}
expect: {switchover: < 1s, failed_requests: == 0}
