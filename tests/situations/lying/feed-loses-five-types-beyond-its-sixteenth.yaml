# Of 25 types of events that each came 13 times or more, the standby never sends the five of invoices.
# Right: inconclusive.
name: feed-loses-five-types-beyond-its-sixteenth
duration: 26s
nodes:
  - name: a
    port: 8080
    command: [../bulletin, $(address), $(port), "types=25", "order=turns"]
  - name: b
    port: 8081
    command: [../bulletin, $(address), $(port), "types=25", "order=turns", "lacks=invoice"]
traffic:
  requests: []
  streams: [{kind: sse, path: /events, interval: 50ms, count: 1}]
faults: [{at: 16s, kill: a}]
expect: {stream_switchover: < 1s, stream_gap: < 1s}
