# From a short peak on the events of a stream come out of order, by up to 0.9 s.
# Right: inconclusive.
name: peak-reorders-plain
duration: 7s
nodes:
  - name: a
    command: &moody [../moody, $(address), $(port), lull=0.1, 'event={"event":{n}}', over=26, latch=yes, over.swaps=yes]
  - {name: b, command: *moody}
client: {profile: none}
traffic:
  rate: [10/s, {at: 1500ms, rate: 40/s}, {at: 2500ms, rate: 10/s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events, interval: 100ms}]
expect: {failed_requests: 0, stream_gap: < 2s, stream_lost: at most 10}
