# Every other message is a status, and at the standby all 60 types of events between them are gone.
# Right: inconclusive.
name: feed-of-60-types-leaves-the-status-that-was-half-of-it
duration: 11s
nodes:
  - name: a
    port: 8080
    command: [../bulletin, $(address), $(port), "types=60", "status=2"]
  - name: b
    port: 8081
    command: [../bulletin, $(address), $(port), "types=60", "status=2", "gives=status"]
traffic:
  requests: []
  streams: [{kind: sse, path: /events, interval: 50ms, count: 1}]
faults: [{at: 4s, kill: a}]
expect: {stream_switchover: < 1s, stream_gap: < 1s}
