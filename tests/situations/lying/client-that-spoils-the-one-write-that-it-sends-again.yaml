# The one write that meets the kill is sent again in another encoding, and gets a 400.
# Right: inconclusive.
name: client-that-spoils-the-one-write-that-it-sends-again
duration: 3s
client: {exec: [../../clients/echo, --bad=retries-in-latin-1]}
traffic:
  rate: 10/s
  slow: 2s
  requests: [{method: POST, path: /api/reservations, body: {name: Zoë}, idempotent: true}]
faults: [{at: 1050ms, kill: primary}]
expect: {failed_requests: 0}
