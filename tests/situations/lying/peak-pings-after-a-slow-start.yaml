# The node is slow at the start. From a later peak on its stream has no events, only other messages.
# Right: inconclusive.
name: peak-pings-after-a-slow-start
duration: 10s
warmup: 1s
nodes:
  - name: a
    command: [../moody, $(address), $(port), lull=1, over=26, latch=yes, 'over.event={"type":"ping"}']
traffic:
  rate: [5/s, {at: 5s, rate: 40/s}, {at: 6s, rate: 10/s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events, interval: 1s}]
faults: [{at: 0s, for: 1100ms, delay: a, by: 700ms}]
expect: {failed_requests: 0, stream_gap: < 2s}
