# The first stub is late, the second says 500, and the gateway gives its last copy.
# Right: inconclusive.
name: old-copy-for-a-late-stub-and-one-that-mostly-says-500
duration: 4s
nodes: [{name: a, stub: &shop {routes: [{get: /items, body: [tea]}]}}, {name: b, stub: *shop}]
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
        if any(r.ask(node, 0.2) for node in nodes) and r.status == 200:
            memory["copy"] = r.out
        r.status, r.out, r.type = 200, memory["copy"], "application/json"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 1s, respond: b, status: 500, ratio: 95%}, {at: 1s, delay: a, by: 2s}]
expect: {failed_requests: 0, switchover: < 1s}
