# One stream lies on the first stub, load is spread, and the third is killed.
# Right: inconclusive.
name: built-in-streams-spread-and-an-unused-node-dies
duration: 5s
client: {order: round-robin}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, for: 3s, kill: backup-2}]
expect: {switchover: < 1s, stream_gap: < 1s}
