# Of 20 types of events that each came 14 times or more, the standby never sends the third.
# Right: inconclusive.
name: feed-loses-its-third-type
duration: 22s
nodes:
  - name: a
    port: 8080
    command: [../bulletin, $(address), $(port), "types=20", "order=turns"]
  - name: b
    port: 8081
    command: [../bulletin, $(address), $(port), "types=20", "order=turns", "lacks=order.deleted"]
traffic:
  requests: []
  streams: [{kind: sse, path: /events, interval: 50ms, count: 1}]
faults: [{at: 14s, kill: a}]
expect: {stream_switchover: < 1s, stream_gap: < 1s}
