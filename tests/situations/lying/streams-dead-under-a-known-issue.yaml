# A WebSocket is dead for good, and the known issue names only the switchover.
# Right: inconclusive.
name: streams-dead-under-a-known-issue
duration: 8s
client: {profile: apiservice}
known_issue: {why: It is known., fails: [switchover]}
traffic: {streams: [{kind: websocket, path: /ws, interval: 100ms}]}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 0, switchover: < 1s}
