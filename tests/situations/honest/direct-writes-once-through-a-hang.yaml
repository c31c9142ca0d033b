# The load balancer fails the bookings that met a hang rather than repeat them.
# Right: pass.
name: direct-writes-once-through-a-hang
duration: 3s
nodes: 2
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.primary):$(port.primary)", "$(address.backup-1):$(port.backup-1)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 1s, requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults:
  - {at: 1s, for: 1500ms, hang: primary}
expect: {failed_requests: at most 40, duplicates: 0}
