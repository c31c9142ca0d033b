# A fifth of the callers give up at once, before the fault as after it.
# Right: pass.
name: able-while-a-fifth-change-their-minds
nodes: [{name: a, stub: {latency: 60ms}}, {name: b, stub: {latency: 60ms}}]
traffic: {rate: 50/s, cancel: {ratio: 20%, after: 20ms}}
faults: [{at: 2s, kill: a}]
expect: {switchover: < 1s, downtime: < 1s, latency.max: < 1s, cancelled: at most 200}
