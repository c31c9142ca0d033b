# For a moment of an operation writes are refused; later ones are taken, during it and after it.
# Right: pass.
name: operation-that-refuses-some-writes-for-a-moment
duration: 4s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /items, weight: 4}, {method: POST, path: /kept, body: {id: $(request)}}]
faults:
  - {at: 1s, run: [../sway, a, wstatus=503, --, sleep, "0.4", --, a, --, sleep, "2"], settle: 2s, inside: true}
expect: {failed_requests: at most 10, downtime: < 2s}
