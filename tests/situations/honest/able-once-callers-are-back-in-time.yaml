# The first GET is a 404 until a caller has written, and callers return within the bound all the same.
# Right: pass.
name: able-once-callers-are-back-in-time
duration: 8s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), buffers=yes]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), buffers=yes]}
client: {failback: 2s, eject_for: 500ms}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /latest}, {method: POST, path: /kept, body: {id: $(request)}, weight: 3}]
faults: [{at: 1025ms, for: 500ms, kill: blue}]
expect: {failed_requests: at most 3, answered_4xx: 30, failback: < 6s}
