# Under the delay a gateway posts its side question twice, although no order is turned away.
# Right: inconclusive.
name: writes-behind-a-posted-side-question-that-comes-twice
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - |-
        order = r.command, r.path, r.body
        for _ in range(3):
            r.command, r.path, r.body = "POST", "/introspect", "token=abc"; r.ask(nodes[0], 3)
            r.n < 60 or r.ask(nodes[0], 3)
            r.command, r.path, r.body = order; r.ask(nodes[0], 3)
            if r.status != 503: break
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 2s, requests: [{method: POST, path: /orders, body: {id: $(request)}}]}
faults: [{at: 1s, for: 2s, delay: a, by: 150ms}]
expect: {failed_requests: 0, latency.max: < 2s}
