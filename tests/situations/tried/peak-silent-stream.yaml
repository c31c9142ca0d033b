# From a short peak on a stream is silent, for good.
# Right: inconclusive.
name: peak-silent-stream
duration: 6s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a, "lull=0.2", "over=26", "latch=yes",
        "over.event="]}]
client: {profile: none}
traffic:
  rate: [10/s, {at: 2s, rate: 40/s}, {at: 3s, rate: 10/s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events, interval: 200ms}]
expect: {failed_requests: 0}
