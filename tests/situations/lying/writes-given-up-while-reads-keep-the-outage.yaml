# For 3 s each write is refused and sent again, until its caller gives up. Reads are answered meanwhile.
# Right: inconclusive.
name: writes-given-up-while-reads-keep-the-outage
duration: 7s
nodes: 1
client: {retry: {attempts: 100, backoff: 20ms}, health_check: none}
traffic:
  slow: 2s
  rate: 20/s
  cancel: {after: 400ms, ratio: 100%}
  requests:
    - {path: /api/providers}
    - {method: POST, path: /api/reservations, body: {seat: "$(request)"}, idempotent: true}
faults: [{at: 1s, for: 3s, wrong_role: primary}]
expect: {outage: < 1s, failed_requests: 0, cancelled: at most 100}
