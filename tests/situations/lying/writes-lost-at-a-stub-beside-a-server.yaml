# A stub acknowledges writes without executing them, and an idle server keeps no log.
# Right: inconclusive.
name: writes-lost-at-a-stub-beside-a-server
duration: 2s
nodes:
  - {name: a}
  - {name: b}
  - {name: c, port: 8082, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 20/s, slow: 1s, requests: [{method: POST, path: /api/reservations, body: {id: $(request)}}]}
faults: [{at: 525ms, for: 1s, respond: a, status: 201, body: {ok: true, reservation: some-long-text}}]
expect: {failed_requests: 0}
