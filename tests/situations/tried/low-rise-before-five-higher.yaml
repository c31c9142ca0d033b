# The feed gives only pings from an early rise on, which five higher ones follow.
# Right: inconclusive.
name: low-rise-before-five-higher
duration: 11s
nodes:
  - {name: a, command: [../moody, $(address), $(port)]}
  - {name: b, command: [../moody, $(address), $(port), over=40, latch=yes, over.event=ping]}
traffic:
  rate: [20/s, {at: 5s, rate: 60/s}, {at: 9s, rate: 70/s}, {at: 9200ms, rate: 80/s}, {at: 9400ms, rate: 90/s},
    {at: 9600ms, rate: 100/s}]
  requests: [{path: /items}]
  streams: [{kind: sse, path: /events}]
faults: [{at: 500ms, kill: a}]
expect: {failed_requests: 0, stream_gap: < 2s}
