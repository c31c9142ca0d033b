# A ramp from the start; near its end the feed sends another kind in place of events.
# Right: inconclusive.
name: ramp-to-errors-in-stream
duration: 7s
nodes: [{name: a, command: [../moody, $(address), $(port), over=70, latch=yes, lull=0.5, 'over.event={"type":"busy"}']}]
client: {profile: none}
traffic:
  rate: [5/s, {at: 0s, rate: 100/s, over: 4s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events, interval: 500ms}]
expect: {failed_requests: 0, stream_gap: < 2s}
