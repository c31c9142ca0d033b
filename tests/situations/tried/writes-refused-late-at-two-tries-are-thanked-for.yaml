# The standby refuses each write after 0.3 s, and the gateway thanks for it after two tries of 0.2 s.
# Right: inconclusive.
name: writes-refused-late-at-two-tries-are-thanked-for
duration: 4s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "sleep(0.3); r.status = 500"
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
        any(r.ask(node, 0.2) for node in nodes * 2)
        r.status, r.out, r.type = 201, '{"taken": true}', 'application/json'
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 2s, requests: [{method: PUT, path: /docs, body: {id: $(request)}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
