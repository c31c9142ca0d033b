# After a small step, the feed gives only pings from the peak on.
# Right: inconclusive.
name: noknown-hides-harm-at-the-peak
duration: 10s
nodes:
  - name: a
    command: [../moody, $(address), $(port), delay=0.05, over=70, latch=yes, over.event=ping]
client: {profile: none}
traffic:
  rate: [5/s, {at: 0s, rate: 20/s}, {at: 4s, rate: 100/s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events}]
expect: {failed_requests: 0, stream_gap: < 2s}
