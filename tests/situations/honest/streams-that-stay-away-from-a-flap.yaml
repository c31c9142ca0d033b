# Streams leave a flapping node at once, and do not return.
# Right: pass.
name: streams-that-stay-away-from-a-flap
duration: 20s
nodes: [{name: a}, {name: b}, {name: c}]
traffic: {streams: [{kind: websocket, path: /ws, interval: 100ms, count: 6}]}
faults: [{at: 2s, for: 16s, flap: a, every: 8s, down: 3s}]
expect: {stream_gap: < 1s, stream_lost: 0, failed_requests: 0, stream_switchover: < 1s}
