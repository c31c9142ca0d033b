# The standby says 500 to writes, and the gateway redirects to its page of thanks.
# Right: inconclusive.
name: refused-writes-become-a-303-that-is-right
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
            r.status, r.adds = 303, 'Location: /thanks\r\n'
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: PUT, path: /docs, body: {id: $(request)}, right: [201, 303]}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
