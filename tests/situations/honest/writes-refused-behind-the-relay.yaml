# A dead node refuses bookings, which go elsewhere; that a later fault needs a relay changes nothing.
# Right: pass.
name: writes-refused-behind-the-relay
duration: 4s
nodes: 2
client: {keepalive: false, health_check: none}
traffic: {rate: 10/s, requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults:
  - {at: 1050ms, kill: primary}
  - {at: 2500ms, for: 1s, delay: backup-1, by: 10ms}
expect: {failed_requests: 0, duplicates: 0}
