# A WebSocket is dead for 14 s, and the run ends in dark time.
# Right: inconclusive.
name: streams-dead-for-long-before-a-dark-end
duration: 16s
nodes: 2
client: {profile: apiservice, blame: asked}
traffic: {streams: [{kind: websocket, path: /ws, interval: 100ms}]}
faults: [{at: 2s, kill: primary, expect: {switchover: < 1s}},{at: 15500ms, kill: backup-1}]
expect: {failed_requests: 0, unavoidable: 60}
