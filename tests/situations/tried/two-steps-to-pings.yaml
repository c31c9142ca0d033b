# A small step at once, the peak at 4 s; then the feed gives nothing but pings.
# Right: inconclusive.
name: two-steps-to-pings
duration: 10s
nodes:
  - name: a
    command: [../moody, $(address), $(port), over=70, latch=yes, over.event=ping]
client: {profile: none}
traffic:
  rate: [5/s, {at: 0s, rate: 20/s}, {at: 4s, rate: 100/s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events}]
expect: {failed_requests: 0, stream_gap: < 2s}
