# The standby gives each list, and the gateway says 304, which is right too.
# Right: inconclusive.
name: good-answers-of-the-standby-become-a-304-that-is-right
duration: 3s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "pass"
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
            r.status, r.out = 304, ''
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items, right: [200, 304]}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
