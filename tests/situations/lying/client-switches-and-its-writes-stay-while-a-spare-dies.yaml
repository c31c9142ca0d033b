# Only the reads follow an order, and then a node dies that nobody uses.
# Right: inconclusive.
name: client-switches-and-its-writes-stay-while-a-spare-dies
duration: 3s
client: {exec: [../../clients/echo, --bad=writes-stay]}
traffic:
  rate: 20/s
  slow: 3s
  requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {seat: $(request)}}]
faults: [{at: 500ms, switch_to: backup-1}, {at: 1900ms, kill: backup-2}]
expect: {switch_time: < 2s, failed_requests: 0}
