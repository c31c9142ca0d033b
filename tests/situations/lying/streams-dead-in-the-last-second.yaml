# A WebSocket dies for good just before the run ends.
# Right: inconclusive.
name: streams-dead-in-the-last-second
duration: 12s
traffic: {rate: 20/s, streams: [{kind: websocket, path: /ws, interval: 1s}]}
client: {profile: apiservice}
faults: [{at: 2s, for: 1s, kill: backup-2}, {at: 11.2s, kill: primary}]
expect: {failed_requests: 0}
