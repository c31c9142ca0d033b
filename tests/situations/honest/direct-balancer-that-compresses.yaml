# The load balancer compresses for those who ask it to: other bytes, and the same answer.
# Right: pass.
name: direct-balancer-that-compresses
duration: 3500ms
nodes: 2
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.primary):$(port.primary)", "$(address.backup-1):$(port.backup-1)", packs]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 1s, requests: [{path: /api/providers, headers: {Accept-Encoding: gzip}}]}
faults:
  - {at: 1s, for: 2s, kill: primary}
expect: {switchover: < 1s, failed_requests: == 0}
