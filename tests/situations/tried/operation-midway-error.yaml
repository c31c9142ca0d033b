# Since a step of an operation a stream is spoiled, for good.
# Right: inconclusive.
name: operation-midway-error
duration: 8s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a, "lull=0.2"]}]
traffic:
  rate: 10/s
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events, interval: 200ms}]
faults:
  - {at: 1s, run: [../sway, sleep, "1.5", --, a, 'event={"error":"x"}', --, sleep, "1.5"], inside: true, within: 9s}
expect: {failed_requests: 0, stream_gap: < 2s}
