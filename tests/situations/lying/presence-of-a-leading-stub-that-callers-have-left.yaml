# The stub that calls itself the leader serves nobody, and no other stub misses it.
# Right: inconclusive.
name: presence-of-a-leading-stub-that-callers-have-left
leader: {get: /api/raft/status, field: nodeState, is: LEADER}
client: {profile: apiservice}
duration: 5s
faults: [{at: 500ms, switch_to: backup-1}, {at: 2s, pause: leader}]
expect: {switchover: 1s}
