# Two stubs execute the same write, and an idle server keeps no log.
# Right: inconclusive.
name: writes-doubled-at-stubs-beside-a-server
duration: 2s
nodes:
  - {name: a}
  - {name: b}
  - {name: c, port: 8082, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 20/s, slow: 1s, requests: [{method: POST, path: /api/reservations, body: {id: $(request)}}]}
client: {retry: {methods: all}}
faults: [{at: 525ms, for: 1s, respond: a, status: 503, after_commit: true}]
expect: {failed_requests: 0}
