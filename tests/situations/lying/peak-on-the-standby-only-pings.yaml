# The primary is lost after two events; at the later peak the standby gives nothing but pings.
# Right: inconclusive.
name: peak-on-the-standby-only-pings
duration: 11s
nodes:
  - {name: a, command: [../moody, $(address), $(port)]}
  - {name: b, command: [../moody, $(address), $(port), over=60, latch=yes, over.event=ping]}
traffic: {rate: [20/s, {at: 5s, rate: 100/s}], requests: [{path: /items}], streams: [{kind: sse, path: /events}]}
faults: [{at: 500ms, kill: a}]
expect: {failed_requests: 0, stream_gap: < 2s}
