# A gateway posts each token to a server before the order, and sends each order that a frozen server has to the other.
# Right: inconclusive.
name: writes-repeated-at-the-standby-behind-a-posted-side-question
duration: 5s
nodes:
  - name: a
    command: &server
      - ../scripted
      - $(address)
      - $(port)
      - |-
        if r.path == "/orders": print("made", r.key, flush=True)
  - {name: b, command: *server}
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - order = r.path, r.body
      - r.path, r.body = "/introspect", "token=abc"; r.ask(nodes[0], 0.1) or r.ask(nodes[1])
      - r.path, r.body = order
      - r.ask(nodes[0], 0.1) or r.ask(nodes[1])
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: $(request)}}]}
faults: [{at: 1535ms, for: 2s, pause: a}]
expect: {switchover: < 1s, failed_requests: 0}
