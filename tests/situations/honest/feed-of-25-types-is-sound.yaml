# A feed has 25 types of events at both nodes, and none of them stops.
# Right: pass.
name: feed-of-25-types-is-sound
duration: 11s
nodes:
  - name: a
    port: 8080
    command: [../bulletin, $(address), $(port), "types=25", "status=15"]
  - name: b
    port: 8081
    command: [../bulletin, $(address), $(port), "types=25", "status=15"]
traffic:
  requests: []
  streams: [{kind: sse, path: /events, interval: 50ms, count: 1}]
faults: [{at: 4s, kill: a}]
expect: {stream_switchover: < 1s, stream_gap: < 1s}
