# All nodes refuse writes for long, and a short total outage keeps the bound on outage.
# Right: inconclusive.
name: dark-for-writes-around-a-short-outage
duration: 30s
traffic: {requests: [{path: /api/providers, weight: 9}, {method: POST, path: /api/reservations, body: {seat: x}}]}
faults: [{at: 2s, for: 18s, wrong_role: all}, {at: 5s, for: 500ms, kill: all}]
expect: {outage: < 1s, failed_requests: 5}
