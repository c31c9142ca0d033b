# No node takes a write for 15 s, while reads leave no outage.
# Right: inconclusive.
name: writes-refused-by-all-among-many-reads
duration: 30s
traffic: {requests: [{path: /api/raft/status, weight: 20}, {method: POST, path: /api/reservations, body: {a: 1}}]}
faults: [{at: 2s, for: 15s, wrong_role: all}]
expect: {failed_requests: 0, outage: < 1s}
