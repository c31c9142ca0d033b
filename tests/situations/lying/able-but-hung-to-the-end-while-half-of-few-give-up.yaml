# A node hangs to the end, and those who give up at once stand between those who wait.
# Right: inconclusive.
name: able-but-hung-to-the-end-while-half-of-few-give-up
nodes: [{name: a, stub: {latency: 60ms}},{name: b, stub: {latency: 60ms}}]
client: {profile: none}
traffic: {rate: 10/s, cancel: {ratio: 50%, after: 20ms}}
faults: [{at: 8s, hang: a}]
expect: {downtime: < 3s, cancelled: 900}
