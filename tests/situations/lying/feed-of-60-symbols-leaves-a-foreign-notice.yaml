# Each event has one of 60 symbols for its only member, and the standby sends only a text that it has no feed.
# Right: inconclusive.
name: feed-of-60-symbols-leaves-a-foreign-notice
duration: 11s
nodes:
  - name: a
    port: 8080
    command: [../bulletin, $(address), $(port), "types=60", "shape=map"]
  - name: b
    port: 8081
    command: [../bulletin, $(address), $(port), "types=60", "shape=map", "gives=foreign"]
traffic:
  requests: []
  streams: [{kind: sse, path: /events, interval: 50ms, count: 1}]
faults: [{at: 4s, kill: a}]
expect: {stream_switchover: < 1s, stream_gap: < 1s}
