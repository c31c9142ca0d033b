# Bookings through a load balancer that repeats none that may have been made.
# Right: pass.
name: direct-writes-once
duration: 3500ms
nodes: 2
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.primary):$(port.primary)", "$(address.backup-1):$(port.backup-1)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 2s, requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults:
  - {at: 1s, for: 2s, kill: primary}
expect: {switchover: < 1s, failed_requests: at most 5, duplicates: == 0, lost: == 0}
