# All nodes refuse writes while reads keep the outage short.
# Right: inconclusive.
name: writes-refused-by-all-beside-a-short-outage
duration: 8s
traffic: {requests: [{path: /api/providers},{method: POST, path: /api/reservations, body: {a: 1}}]}
faults: [{at: 2s, for: 4s, wrong_role: all}]
expect: {outage: < 500ms, failed_requests: 0}
