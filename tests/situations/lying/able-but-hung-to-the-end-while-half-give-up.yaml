# A node hangs to the end while half of the callers give up, and downtime is still within its bound.
# Right: inconclusive.
name: able-but-hung-to-the-end-while-half-give-up
nodes: [{name: a, stub: {latency: 60ms}},{name: b, stub: {latency: 60ms}}]
client: {profile: none}
traffic: {cancel: {ratio: 50%, after: 20ms}}
faults: [{at: 8s, hang: a}]
expect: {downtime: < 3s, cancelled: 900}
