# Half a second of requests is sent twice, and the stub that hangs had no line for them.
# Right: fail.
name: direct-attempts-that-met-a-hang
duration: 3s
nodes: 2
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.primary):$(port.primary)", "$(address.backup-1):$(port.backup-1)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 1s, requests: [{path: /api/raft/status}]}
faults:
  - {at: 1s, for: 1500ms, hang: primary}
expect: {failed_requests: 0, attempts_per_request: 1.05}
