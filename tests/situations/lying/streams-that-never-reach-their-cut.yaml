# Each event counts as a hit, but no stream has had so many bytes when the fault ends. This client never fails over.
# Right: inconclusive.
name: streams-that-never-reach-their-cut
duration: 4s
client: {profile: none}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 200ms, count: 2}]}
faults: [{at: 1s, for: 2s, truncate: primary, after_bytes: 10KiB}]
expect: {stream_gap: < 2500ms}
