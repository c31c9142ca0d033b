# Requests are cut off. The streams never come so far, and would not have moved.
# Right: inconclusive.
name: streams-that-never-reach-their-cut-beside-requests
duration: 4s
client: {profile: apiservice}
traffic: {rate: 20/s, streams: [{kind: websocket, path: /ws, interval: 200ms, count: 2}]}
faults: [{at: 1s, for: 2s, truncate: primary, after_bytes: 10KiB}]
expect: {stream_gap: < 2500ms, success_ratio: 10%}
