# Callers give up until the client has left the frozen node, and then the next fault comes.
# Right: pass.
name: presence-of-a-cue-among-impatient-callers
duration: 14s
traffic: {cancel: {ratio: 100%, after: 300ms}}
faults: [{at: 1s, for: 8s, pause: primary}, {after: pause-1, when: recovered, within: 7s, kill: backup-2}]
expect: {cancelled: 600}
