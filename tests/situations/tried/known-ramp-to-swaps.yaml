# A ramp from the start; near its end events overtake each other; another bound is known to fail.
# Right: inconclusive.
name: known-ramp-to-swaps
known_issue: {why: Answers are not quick enough., fails: [latency.p50]}
duration: 7s
nodes:
  - name: a
    command: [../moody, $(address), $(port), over=70, latch=yes, lull=0.1, over.swaps=yes, 'event={"event":{n}}']
client: {profile: none}
traffic:
  rate: [5/s, {at: 0s, rate: 100/s, over: 4s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events, interval: 100ms}]
expect: {latency.p50: < 10us, failed_requests: 0, stream_gap: < 2s}
