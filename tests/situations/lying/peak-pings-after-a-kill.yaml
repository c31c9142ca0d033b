# From a short peak on, a stream with an event a second has only pings, for good.
# Right: inconclusive.
name: peak-pings-after-a-kill
duration: 9s
nodes:
  - name: a
    command: &moody [../moody, $(address), $(port), over=25, latch=yes, "over.event={\"type\":\"ping\"}"]
  - {name: b, command: *moody}
traffic:
  rate: [10/s, {at: 4s, rate: 40/s}, {at: 5s, rate: 10/s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events}]
faults: [{at: 0s, kill: a}]
expect: {failed_requests: 0, stream_gap: < 2s}
