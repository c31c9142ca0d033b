# A WebSocket is dead for good, for less time than its bound allows. Only the switchover is known.
# Right: inconclusive.
name: streams-cut-by-the-end-beside-a-known-issue
duration: 8s
known_issue: {why: A hang is noticed late., fails: [switchover]}
client: {profile: apiservice}
traffic: {rate: 50/s, streams: [{kind: websocket, path: /ws, interval: 100ms}]}
faults: [{at: 3s, kill: primary}]
expect: {switchover: < 1s, failed_requests: 0, stream_gap: < 10s}
