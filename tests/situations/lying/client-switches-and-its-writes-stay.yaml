# The operator moves the client away for maintenance, and only its reads follow.
# Right: inconclusive.
name: client-switches-and-its-writes-stay
duration: 3s
client: {exec: [../../clients/echo, --bad=writes-stay]}
traffic:
  rate: 20/s
  slow: 3s
  requests: [{path: /api/providers}, {method: POST, path: /api/reservations, body: {seat: $(request)}}]
faults: [{at: 500ms, switch_to: backup-1}]
expect: {switch_time: < 2s, failed_requests: 0}
