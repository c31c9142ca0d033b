# After a kill the stream of the standby has only pings, beside 10 ms of delay.
# Right: inconclusive.
name: kill-pings-backdrop
duration: 8s
nodes:
  - {name: a, command: [../server, $(address), $(port), lull=1]}
  - {name: b, command: [../server, $(address), $(port), lull=1, event=ping]}
traffic:
  rate: 10/s
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events}]
faults: [{at: 0s, delay: all, by: 10ms}, {at: 3500ms, kill: a}]
expect: {failed_requests: 0, stream_gap: < 2s}
