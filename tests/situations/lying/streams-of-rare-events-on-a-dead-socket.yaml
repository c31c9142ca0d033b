# A WebSocket with rare events dies with its node.
# Right: inconclusive.
name: streams-of-rare-events-on-a-dead-socket
traffic: {streams: [{kind: websocket, path: /ws, interval: 30s}]}
client: {profile: apiservice}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {switchover: < 1s}
