# One route drops the numbers and knows one node; its answer, which never changed, becomes an excuse.
# Right: inconclusive.
name: constant-answers-without-numbers-become-an-excuse
duration: 4s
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
      - |
        if r.path == '/prices':
            r.sent = {}
            if not r.ask(nodes[0]): r.status, r.out = 200, '{"items": ["not available"]}'
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /prices}, {path: /me}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
