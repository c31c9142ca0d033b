# A stub acknowledges reservations without executing them, and only the other writes are looked for.
# Right: inconclusive.
name: writes-lost-that-verify-leaves-out
duration: 2s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: b}
client: {profile: none}
traffic:
  rate: 20/s
  slow: 2s
  requests:
    - {method: POST, path: /api/reservations, body: {seat: a}, node: b}
    - {method: POST, path: /kept, body: {id: "$(request)", seat: a}, node: a}
verify: {get: "/kept/$(request)", field: seat, settle: 0s}
faults: [{at: 525ms, for: 1s, respond: b, status: 201, body: {ok: true, reservation: some-long-text}}]
expect: {failed_requests: 0, lost: 0}
