# From a short peak on a stream only says that it is busy, for good.
# Right: inconclusive.
name: peak-busy-plain-gap
duration: 8s
nodes:
  - name: a
    command: &moody [../moody, $(address), $(port), lull=0.2, over=26, latch=yes, 'over.event={"type":"busy"}']
  - {name: b, command: *moody}
traffic:
  rate: [10/s, {at: 2s, rate: 40/s}, {at: 3s, rate: 10/s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events, interval: 200ms}]
expect: {failed_requests: 0, stream_gap: < 2s}
