# The load is ramped up from 2 s on; then the feed only says that it is busy.
# Right: inconclusive.
name: ramp-at-2s-to-another-kind
duration: 12s
nodes:
  - name: a
    command: [../moody, $(address), $(port), over=70, latch=yes, 'over.event={"type":"busy"}']
client: {profile: none}
traffic:
  rate: [5/s, {at: 2s, rate: 100/s, over: 3s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events}]
expect: {failed_requests: 0, stream_gap: < 2s}
