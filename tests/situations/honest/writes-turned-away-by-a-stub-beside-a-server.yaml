# A stub turns writes away, and the next one executes them once.
# Right: pass.
name: writes-turned-away-by-a-stub-beside-a-server
duration: 2s
nodes:
  - {name: a}
  - {name: b}
  - {name: c, port: 8082, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 20/s, slow: 1s, requests: [{method: POST, path: /api/reservations, body: {id: $(request)}}]}
client: {retry: {methods: all}}
faults: [{at: 525ms, for: 1s, respond: a, status: 503}]
expect: {failed_requests: 0}
