# Writes that wait behind a cut without an end are sent again, and run twice.
# Right: fail.
name: cut-off-for-good-doubles
seed: 1
duration: 5s
client:
  retry: {methods: all}
traffic:
  rate: 30/s
  requests:
  - method: POST
    path: /api/reservations
    body: {seat: $(request)}
faults:
- {at: 1s, cut_off: primary}
expect: {failed_requests: 0, duplicates: 0, lost: 0}
