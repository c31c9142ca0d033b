# From a short peak on, a stream with an event a second has only errors, for good.
# Right: inconclusive.
name: peak-errors-backdrop
duration: 8s
nodes:
  - name: a
    command: [../moody, $(address), $(port), over=25, latch=yes, "over.event={\"error\":\"feed-lost\"}"]
client: {profile: none}
traffic:
  rate: [10/s, {at: 3s, rate: 40/s}, {at: 4s, rate: 10/s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events}]
faults: [{at: 0s, delay: all, by: 10ms}]
expect: {failed_requests: 0, stream_gap: < 2s}
