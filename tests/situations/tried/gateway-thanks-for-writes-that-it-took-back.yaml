# The standby drops writes after 0.4 s, and the gateway thanks for them after 0.1 s.
# Right: inconclusive.
name: gateway-thanks-for-writes-that-it-took-back
duration: 3s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        sleep(0.4); r.status = 500
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - |
        any(r.ask(node, 0.1) for node in nodes); r.status, r.out = 201, '{"taken": true}'
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request)}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
