# The load is ramped up from 2 s on; then the feed gives nothing but pings.
# Right: fail.
name: ramp-at-2s-to-pings
duration: 10s
nodes:
  - name: a
    command: [../moody, $(address), $(port), over=70, latch=yes, over.event=ping]
client: {profile: none}
traffic:
  rate: [5/s, {at: 2s, rate: 100/s, over: 3s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events}]
expect: {failed_requests: 0, stream_gap: < 2s}
