# For 2 s each write is refused and sent again. That is not slow, and reads are answered meanwhile.
# Right: inconclusive.
name: writes-that-stand-still-for-less-than-slow
duration: 6s
nodes: 1
client: {retry: {attempts: 100, backoff: 20ms}, health_check: none}
traffic:
  slow: 4s
  rate: 20/s
  requests:
    - {path: /api/providers}
    - {method: POST, path: /api/reservations, body: {seat: "$(request)"}, idempotent: true}
faults: [{at: 1s, for: 2s, wrong_role: primary}]
expect: {outage: < 1s, failed_requests: 0}
