# All requests follow an order, and then the node is stopped that they have left.
# Right: pass.
name: client-switches-and-the-node-that-it-left-dies
duration: 3s
client: {exec: [../../clients/echo]}
traffic:
  rate: 20/s
  slow: 3s
  requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {seat: $(request)}}]
faults: [{at: 500ms, switch_to: backup-1}, {at: 1900ms, kill: primary}]
expect: {switch_time: < 2s, failed_requests: 0}
