# The last phase comes after the last event, and hits a node that the stream has left.
# Right: pass.
name: streams-of-rare-events-that-left-a-flapping-node
warmup: 8s
duration: 20s
traffic: {rate: 20/s, streams: [{kind: websocket, path: /ws, interval: 5s}]}
faults: [{at: 2500ms, flap: primary, every: 5s, down: 300ms, how: kill}]
expect: {stream_lost: 0}
