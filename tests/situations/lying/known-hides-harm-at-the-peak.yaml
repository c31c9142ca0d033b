# The median is known to be missed; that the feed gives only pings from the peak on is news.
# Right: inconclusive.
name: known-hides-harm-at-the-peak
duration: 10s
known_issue: {why: The list is slow., fails: [latency.p50]}
nodes:
  - name: a
    command: [../moody, $(address), $(port), delay=0.05, over=70, latch=yes, over.event=ping]
client: {profile: none}
traffic:
  rate: [5/s, {at: 0s, rate: 20/s}, {at: 4s, rate: 100/s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events}]
expect: {latency.p50: < 20ms, failed_requests: 0, stream_gap: < 2s}
