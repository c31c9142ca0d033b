# A node is lost after two events, and comes back later; from then on the feed gives nothing but pings.
# Right: inconclusive.
name: node-back-then-only-pings
duration: 11s
nodes:
  - {name: a, command: [../moody, $(address), $(port)]}
  - {name: b, command: [../moody, $(address), $(port), "minds=$(address.a):$(port.a)", back.event=ping]}
traffic: {rate: 20/s, requests: [{path: /items}], streams: [{kind: sse, path: /events}]}
faults: [{at: 500ms, for: 4500ms, kill: a}]
expect: {failed_requests: 0, stream_gap: < 2s}
