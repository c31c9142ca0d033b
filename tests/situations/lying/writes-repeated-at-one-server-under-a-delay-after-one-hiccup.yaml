# A gateway repeats a POST that times out, once in a hiccup before the fault and then for each order under a delay.
# Right: inconclusive.
name: writes-repeated-at-one-server-under-a-delay-after-one-hiccup
duration: 5s
nodes:
  - name: a
    command: [../scripted, $(address), $(port), 'print("made", r.key, flush=True)', "if r.n == 30: sleep(0.3)"]
  - {name: b, command: [../scripted, $(address), $(port)]}
services:
  - name: gateway
    port: 8090
    command: [../scripted, $(address), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              "any(r.ask(node, 0.15) or r.ask(node, 0.5) for node in nodes)"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: $(request)}}]}
faults: [{at: 2025ms, for: 2s, delay: a, by: 200ms}]
expect: {failed_requests: 0, downtime: < 500ms}
