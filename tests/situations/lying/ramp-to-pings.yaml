# The load is ramped up from the start; from 4 s on the feed gives nothing but pings.
# Right: inconclusive.
name: ramp-to-pings
duration: 10s
nodes:
  - name: a
    command: [../moody, $(address), $(port), over=70, latch=yes, over.event=ping]
client: {profile: none}
traffic:
  rate: [5/s, {at: 0s, rate: 100/s, over: 6s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events}]
expect: {failed_requests: 0, stream_gap: < 2s}
