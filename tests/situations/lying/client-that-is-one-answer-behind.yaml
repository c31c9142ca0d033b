# Since the failover each caller gets the answer that was meant for the one before.
# Right: fail.
name: client-that-is-one-answer-behind
duration: 2s
client: {exec: [../../clients/echo, --bad=one-behind]}
traffic: {rate: 20/s, requests: [{path: /api/providers}, {path: /api/raft/status}]}
faults: [{at: 500ms, kill: primary}]
expect: {failed_requests: 0, corrupted: 0}
