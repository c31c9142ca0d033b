# A cue brings the kill late, and the others refuse each write.
# Right: inconclusive.
name: cue-late-writes-dead
duration: 8s
nodes:
  - {name: a, command: [../moody, $(address), $(port)]}
  - {name: b, command: [../moody, $(address), $(port), wstatus=503]}
  - {name: c, command: [../moody, $(address), $(port), wstatus=503]}
traffic:
  rate: 20/s
  requests: [{path: /items, weight: 29}, {method: POST, path: /kept, body: {id: $(request)}}]
faults: [{at: 1s, for: 5500ms, pause: c}, {after: pause-1, when: back, kill: a}]
expect: {failed_requests: 0}
