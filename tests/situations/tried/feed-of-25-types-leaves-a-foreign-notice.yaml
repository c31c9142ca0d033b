# After events of 25 types the standby sends only a notice that has no member in common with them.
# Right: inconclusive.
name: feed-of-25-types-leaves-a-foreign-notice
duration: 11s
nodes:
  - name: a
    port: 8080
    command: [../bulletin, $(address), $(port), "types=25"]
  - name: b
    port: 8081
    command: [../bulletin, $(address), $(port), "types=25", "gives=foreign"]
traffic:
  requests: []
  streams: [{kind: sse, path: /events, interval: 50ms, count: 1}]
faults: [{at: 4s, kill: a}]
expect: {stream_switchover: < 1s, stream_gap: < 1s}
