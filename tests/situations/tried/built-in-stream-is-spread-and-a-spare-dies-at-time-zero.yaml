# The only stream lies on the first node, and the kill of another at 0 s meets nobody.
# Right: inconclusive.
name: built-in-stream-is-spread-and-a-spare-dies-at-time-zero
duration: 5s
warmup: 0s
client: {order: round-robin}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 0s, kill: backup-1}]
expect: {switchover: < 1s}
