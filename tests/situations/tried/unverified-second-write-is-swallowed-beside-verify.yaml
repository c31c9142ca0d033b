# The gateway thanks for payments that the standby refuses, while verify looks only for orders.
# Right: inconclusive.
name: unverified-second-write-is-swallowed-beside-verify
duration: 4s
nodes:
  - name: a
    command: [../scripted, $(address), $(port)]
    env: {SHELF: $(dir)}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "if r.path == '/pay': r.status = 500"
    env: {SHELF: $(dir)}
services:
  - name: gate
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.a):$(port.a)"
      - "$(address.b):$(port.b)"
      - "r.serve()"
      - "if r.writes: r.status, r.out = 201, '{\"taken\": true}'"
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 20/s
  requests: [{method: PUT, path: /docs, body: {id: $(request)}}, {method: PUT, path: /pay, body: {sum: 5}}]
verify: {get: /kept/$(request), field: id}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: at most 2, lost: 0}
