# The one write that meets the kill is sent again, with all its letters.
# Right: pass.
name: client-that-sends-a-write-again-as-it-was
duration: 3s
client: {exec: [../../clients/echo]}
traffic:
  rate: 10/s
  slow: 2s
  requests: [{method: POST, path: /api/reservations, body: {name: Zoë}, idempotent: true}]
faults: [{at: 1050ms, kill: primary}]
expect: {failed_requests: 0}
