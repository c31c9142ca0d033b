# A spare is frozen; when it is back the primary is killed, and the others have only pings.
# Right: inconclusive.
name: cue-pings
duration: 8s
nodes:
  - {name: a, command: [../moody, $(address), $(port)]}
  - {name: b, command: [../moody, $(address), $(port), event=ping]}
  - {name: c, command: [../moody, $(address), $(port), event=ping]}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events}]}
faults: [{at: 0s, for: 3500ms, pause: c}, {after: pause-1, when: back, kill: a}]
expect: {failed_requests: 0, stream_gap: < 2s}
