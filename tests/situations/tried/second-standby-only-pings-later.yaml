# Two failovers; the second standby gives nothing but pings.
# Right: fail.
name: second-standby-only-pings-later
duration: 11s
nodes:
  - {name: a, command: [../moody, $(address), $(port)]}
  - {name: b, command: [../moody, $(address), $(port)]}
  - {name: c, command: [../moody, $(address), $(port), event=ping]}
traffic: {rate: 20/s, requests: [{path: /items}], streams: [{kind: sse, path: /events}]}
faults: [{at: 1500ms, kill: a}, {at: 5s, kill: b}]
expect: {failed_requests: 0, stream_gap: < 2s}
