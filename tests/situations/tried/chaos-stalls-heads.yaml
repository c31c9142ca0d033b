# Chaos stalls bodies while callers ask only for heads.
# Right: inconclusive.
name: chaos-stalls-heads
duration: 20s
traffic: {requests: [{method: HEAD, path: /api/raft/status}]}
chaos: {every: 2s, heal: 1s, faults: {stall: 1, truncate: 1}}
expect: {failed_requests: 0}
