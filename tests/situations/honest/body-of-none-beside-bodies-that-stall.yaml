# Only HEAD gets through a stall, and its answers are as empty as ever.
# Right: pass.
name: body-of-none-beside-bodies-that-stall
duration: 20s
traffic: {rate: 50/s, requests: [{path: /api/raft/status, weight: 8}, {method: HEAD, path: /api/raft/status}]}
faults: [{at: 12s, for: 4s, stall: [primary, backup-1], after_bytes: 20B}]
expect: {failed_requests: 0}
