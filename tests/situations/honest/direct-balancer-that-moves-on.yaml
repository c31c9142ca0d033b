# The load balancer asks its second server when the first one refuses.
# Right: pass.
name: direct-balancer-that-moves-on
duration: 3500ms
nodes: 2
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.primary):$(port.primary)", "$(address.backup-1):$(port.backup-1)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 1s}
faults:
  - {at: 1s, for: 2s, kill: primary}
expect: {switchover: < 1s, failed_requests: == 0}
