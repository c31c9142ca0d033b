# The stream is still dead when each run ends.
# Right: inconclusive.
name: pooled-silence-that-the-end-cuts
duration: 5s
repeat: 3
client: {profile: apiservice}
traffic: {streams: [{kind: websocket, path: /ws, interval: 100ms}]}
faults: [{at: 4s, kill: primary}]
expect: {stream_gap.max: < 2s, failed_requests: 0}
