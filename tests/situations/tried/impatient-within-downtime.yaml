# A fifth of the callers give up at a frozen node, and the budget has room for them.
# Right: pass.
name: impatient-within-downtime
duration: 6s
nodes: [{name: primary}, {name: backup}]
traffic: {cancel: {ratio: 20%, after: 200ms}}
faults: [{at: 1s, pause: primary}]
expect: {downtime: < 2s, cancelled: 100}
