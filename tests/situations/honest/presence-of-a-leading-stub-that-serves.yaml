# The stub that calls itself the leader dies under its callers.
# Right: pass.
name: presence-of-a-leading-stub-that-serves
leader: {get: /api/raft/status, field: nodeState, is: LEADER}
duration: 5s
faults: [{at: 2s, kill: leader}]
expect: {switchover: 1s}
