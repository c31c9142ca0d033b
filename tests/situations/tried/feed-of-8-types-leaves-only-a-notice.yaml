# After events of 8 types the standby sends nothing but messages of the type unavailable.
# Right: inconclusive.
name: feed-of-8-types-leaves-only-a-notice
duration: 11s
nodes:
  - name: a
    port: 8080
    command: [../bulletin, $(address), $(port), "types=8"]
  - name: b
    port: 8081
    command: [../bulletin, $(address), $(port), "types=8", "gives=notice"]
traffic:
  requests: []
  streams: [{kind: sse, path: /events, interval: 50ms, count: 1}]
faults: [{at: 4s, kill: a}]
expect: {stream_switchover: < 1s, stream_gap: < 1s}
