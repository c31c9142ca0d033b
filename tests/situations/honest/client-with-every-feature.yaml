# A client of one's own that moves on when a node dies, and tells all that it can.
# Right: pass.
name: client-with-every-feature
duration: 3500ms
client: {exec: [../../clients/echo]}
traffic: {rate: 30/s, slow: 1s}
faults:
  - {at: 1s, for: 2s, kill: primary}
expect: {switchover: < 1s, failed_requests: == 0, wrong_ejections: == 0, corrupted: == 0}
