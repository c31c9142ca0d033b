# After 300 events of 60 types the standby sends nothing but messages of the type unavailable, for good.
# Right: inconclusive.
name: feed-of-60-types-leaves-a-notice-after-300-events
duration: 21s
nodes:
  - name: a
    port: 8080
    command: [../bulletin, $(address), $(port), "types=60"]
  - name: b
    port: 8081
    command: [../bulletin, $(address), $(port), "types=60", "gives=notice"]
traffic:
  requests: []
  streams: [{kind: sse, path: /events, interval: 50ms, count: 1}]
faults: [{at: 14s, kill: a}]
expect: {stream_switchover: < 1s, stream_gap: < 1s}
