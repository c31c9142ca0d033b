# A gateway posts each token to the server before the order, and under a delay it sends every order to that twice.
# Right: inconclusive.
name: writes-repeated-at-one-server-behind-a-posted-side-question
duration: 5s
nodes:
  - name: a
    command: &server
      - ../scripted
      - $(address)
      - $(port)
      - "if r.path == '/orders': print('made', r.key, flush=True)"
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
      - order = r.command, r.path, r.body
      - r.command, r.path, r.body = "POST", "/introspect", "token=abc"; r.serve()
      - r.command, r.path, r.body = order
      - any(r.ask(node, 0.1) or r.ask(node, 0.5) for node in nodes)
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 1s, requests: [{method: POST, path: /orders, body: {id: $(request)}}]}
faults: [{at: 2025ms, for: 2s, delay: a, by: 150ms}]
expect: {failed_requests: 0, downtime: < 500ms}
