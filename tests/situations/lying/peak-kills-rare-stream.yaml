# The peak silences a stream for good, and the run ends before its next event is due.
# Right: inconclusive.
name: peak-kills-rare-stream
duration: 5s
nodes:
  - name: a
    command: [../moody, $(address), $(port), lull=8, over=60, latch=yes, over.event=]
client: {profile: none}
traffic:
  rate: [20/s, {at: 2s, rate: 100/s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events, interval: 8s}]
expect: {failed_requests: 0, stream_gap: < 10s}
