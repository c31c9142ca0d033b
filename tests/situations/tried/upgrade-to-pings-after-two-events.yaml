# The upgrade begins after two events, and the new version gives only pings.
# Right: inconclusive.
name: upgrade-to-pings-after-two-events
duration: 9s
nodes:
  - {name: a, command: &old [../moody, $(address), $(port)]}
  - {name: b, command: *old}
traffic: {rate: 20/s, requests: [{path: /items}], streams: [{kind: sse, path: /events}]}
faults: [{at: 500ms, upgrade: all, to: {command: [../moody, $(address), $(port), event=ping]}, each: 3s}]
expect: {failed_requests: 0, stream_gap: < 2s}
