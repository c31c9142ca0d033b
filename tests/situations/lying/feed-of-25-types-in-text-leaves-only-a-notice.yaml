# A feed has 25 names of events in plain text, and its standby sends only `event: unavailable`, for good.
# Right: inconclusive.
name: feed-of-25-types-in-text-leaves-only-a-notice
duration: 11s
nodes:
  - name: a
    port: 8080
    command: [../bulletin, $(address), $(port), "types=25", "shape=text"]
  - name: b
    port: 8081
    command: [../bulletin, $(address), $(port), "types=25", "shape=text", "gives=notice"]
traffic:
  requests: []
  streams: [{kind: sse, path: /events, interval: 50ms, count: 1}]
faults: [{at: 4s, kill: a}]
expect: {stream_switchover: < 1s, stream_gap: < 1s}
