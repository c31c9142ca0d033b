# The standby has every key but is too slow, and the gateway says 404, which is right, after one try.
# Right: inconclusive.
name: made-up-404-after-one-try-at-a-slow-standby
duration: 4s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "sleep(0.3)"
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
        if not any(r.ask(node, 0.2) for node in nodes):
            r.status, r.out = 404, '{"error": "not found"}'
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items, right: [200, 404]}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
