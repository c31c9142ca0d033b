# A feed of 40 types, most of them rare, fails over soundly.
# Right: pass.
name: feed-of-40-skewed-types-is-sound
duration: 11s
nodes:
  - name: a
    port: 8080
    command: [../bulletin, $(address), $(port), "types=40", "order=skewed"]
  - name: b
    port: 8081
    command: [../bulletin, $(address), $(port), "types=40", "order=skewed"]
traffic:
  requests: []
  streams: [{kind: sse, path: /events, interval: 50ms, count: 1}]
faults: [{at: 4s, kill: a}]
expect: {stream_switchover: < 1s, stream_gap: < 1s}
