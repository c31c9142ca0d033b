# The gateway sends the writes of a frozen stub to a server of mine as well.
# Right: inconclusive.
name: write-runs-at-a-frozen-stub-and-at-a-server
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
client: {direct: "http://127.0.0.1:8090"}
duration: 4s
nodes: [{name: a}, {name: b, command: [../scripted, $(address), $(port)]}]
traffic: {rate: 30/s, slow: 1s, requests: [{method: POST, path: /api/reservations, body: {id: $(request)}, right: 201}]}
faults: [{at: 1s, for: 2s, pause: a}]
expect: {failed_requests: 0}
