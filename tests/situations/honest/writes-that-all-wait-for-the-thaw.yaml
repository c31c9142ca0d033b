# Each write of the freeze is served across its end, and some have waited for all of it.
# Right: pass.
name: writes-that-all-wait-for-the-thaw
duration: 4s
nodes: 1
client: {attempt_timeout: 4s, health_check: none}
traffic: {rate: 10/s, slow: 3s, requests: [{method: POST, path: /api/reservations, body: {seat: x}}]}
faults: [{at: 1s, for: 1200ms, pause: primary}]
expect: {failed_requests: 0}
