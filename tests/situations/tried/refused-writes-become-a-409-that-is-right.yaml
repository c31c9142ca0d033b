# The standby says 500 to writes, and the gateway makes 409 of it, which is right too.
# Right: inconclusive.
name: refused-writes-become-a-409-that-is-right
duration: 3s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status = 500"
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
        if not r.ask(nodes[0]):
            r.ask(nodes[1])
            r.status = 409
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: PUT, path: /docs, body: {id: $(request)}, right: [201, 409]}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
