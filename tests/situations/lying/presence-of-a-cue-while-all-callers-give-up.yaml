# Nobody recovers from the frozen node: all callers give up before they count as slow.
# Right: inconclusive.
name: presence-of-a-cue-while-all-callers-give-up
client: {profile: none}
traffic: {cancel: {ratio: 100%, after: 300ms}}
faults: [{at: 1s, for: 5s, pause: primary}, {after: pause-1, when: recovered, within: 2s, kill: backup-1}]
expect: {cancelled: 600}
