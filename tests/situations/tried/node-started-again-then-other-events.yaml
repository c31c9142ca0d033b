# Once the lost node is started again, the standby sends status messages in place of its events.
# Right: inconclusive.
name: node-started-again-then-other-events
duration: 9s
nodes:
  - {name: a, command: [../moody, $(address), $(port), lull=0.3]}
  - {name: b, command: [../moody, $(address), $(port), lull=0.3, "minds=$(address.a):$(port.a)",
      'back.event={"type":"status","role":"standby"}']}
traffic: {rate: 20/s, requests: [{path: /items}], streams: [{kind: sse, path: /events}]}
faults: [{at: 2s, kill: a}, {at: 5s, restart: a}]
expect: {failed_requests: 0, stream_gap: < 2s}
