# No node takes the body of these writes, before the fault or since.
# Right: inconclusive.
name: writes-that-are-no-json
duration: 5s
traffic: {rate: 50/s, requests: [{method: POST, path: /api/reservations, body: nojson}]}
faults: [{at: 2s, kill: primary}]
expect: {switchover: < 1s, failed_requests: at most 2}
