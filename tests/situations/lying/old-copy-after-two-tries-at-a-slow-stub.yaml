# The standby stub needs 0.45 s, and the gateway gives it up twice after 0.3 s, and gives its last copy.
# Right: inconclusive.
name: old-copy-after-two-tries-at-a-slow-stub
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
        if any(r.ask(node, 0.3) for node in nodes + nodes[1:]):
            memory["copy"] = r.out
        r.status, r.out, r.type = 200, memory["copy"], "application/json"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 1s, slow: b, by: 450ms}, {at: 1s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
