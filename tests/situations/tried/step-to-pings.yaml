# After a step the feed sends only pings.
# Right: fail.
name: step-to-pings
duration: 10s
nodes: [{name: a, command: [../moody, $(address), $(port), over=70, latch=yes, lull=0.9, over.event=ping]}]
client: {profile: none}
traffic:
  rate: [5/s, {at: 4s, rate: 100/s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events, interval: 1s}]
expect: {failed_requests: 0, stream_gap: < 2s}
