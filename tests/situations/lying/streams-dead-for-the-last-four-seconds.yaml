# A WebSocket dies for good 4 s before the end, and nothing bounds streams.
# Right: inconclusive.
name: streams-dead-for-the-last-four-seconds
duration: 6s
client: {profile: apiservice}
traffic: {streams: [{kind: websocket, path: /ws, interval: 100ms}]}
faults: [{at: 2s, kill: primary}]
expect: {failed_requests: 0}
