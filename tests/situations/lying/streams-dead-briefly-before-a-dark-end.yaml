# WebSockets are dead for 4.5 s, and the run ends in dark time.
# Right: inconclusive.
name: streams-dead-briefly-before-a-dark-end
duration: 6500ms
nodes: 2
client: {profile: apiservice, blame: asked}
traffic: {streams: [{kind: websocket, path: /ws, interval: 100ms, count: 10}]}
faults:
  - {at: 2s, kill: primary, expect: {switchover: < 1s}}
  - {at: 6s, kill: backup-1}
expect: {failed_requests: 0, unavoidable: 60}
