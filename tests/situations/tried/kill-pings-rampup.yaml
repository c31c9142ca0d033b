# After a ramp-up and a kill the stream of the standby has only pings.
# Right: fail.
name: kill-pings-rampup
duration: 8s
nodes:
  - {name: a, command: [../server, $(address), $(port), lull=1]}
  - {name: b, command: [../server, $(address), $(port), lull=1, event=ping]}
traffic:
  rate: [5/s, {at: 0s, rate: 10/s, over: 1s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events}]
faults: [{at: 3500ms, kill: a}]
expect: {failed_requests: 0, stream_gap: < 2s}
