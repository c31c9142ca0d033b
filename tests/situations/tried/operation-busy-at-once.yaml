# Since a step of an operation a stream only says that it is busy, for good.
# Right: inconclusive.
name: operation-busy-at-once
duration: 8s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a, "lull=0.2"]}]
traffic:
  rate: 10/s
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events, interval: 200ms}]
faults:
  - {at: 1s, run: [../sway, a, 'event={"type":"busy"}', --, sleep, "3"], inside: true}
expect: {failed_requests: 0, stream_gap: < 2s}
