# Two seconds after the kill the gateway thanks for eight writes that it never sends.
# Right: inconclusive.
name: eight-late-writes-of-a-thousand-are-swallowed
duration: 12s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - {name: b, command: [../scripted, $(address), $(port)]}
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - "if r.writes and 500 <= r.n < 508: r.status, r.out = 201, '{\"taken\": true}'"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 100/s, requests: [{method: POST, path: /docs, body: {id: $(request)}}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: at most 2}
