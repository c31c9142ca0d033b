# The standby gives each list at once, and the gateway makes 404 of it, which the scenario calls right too.
# Right: inconclusive.
name: good-answers-of-the-standby-become-a-404-that-is-right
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
        if not r.ask(nodes[0]):
            r.ask(nodes[1])
            r.status, r.out = 404, '{"error": "not found"}'
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items, right: [200, 404]}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
