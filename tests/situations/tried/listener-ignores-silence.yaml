# A WebSocket without requests beside it stays with a node that hangs.
# Right: fail.
name: listener-ignores-silence
seed: 1
duration: 5s
client: {profile: apiservice}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, count: 3, interval: 100ms}]}
faults: [{at: 1s, hang: primary}]
expect: {stream_gap: < 2s}
