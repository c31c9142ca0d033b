# The load is ramped up from the start; from 4 s on the feed only tells errors.
# Right: inconclusive.
name: ramp-to-errors
duration: 10s
nodes:
  - name: a
    command: [../moody, $(address), $(port), over=70, latch=yes, 'over.event={"error":"overloaded"}']
client: {profile: none}
traffic:
  rate: [5/s, {at: 0s, rate: 100/s, over: 6s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events}]
expect: {failed_requests: 0, stream_gap: < 2s}
