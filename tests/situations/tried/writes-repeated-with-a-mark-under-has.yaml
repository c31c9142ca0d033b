# The gateway repeats the writes of a frozen node with a mark in the query, and has says what is right.
# Right: inconclusive.
name: writes-repeated-with-a-mark-under-has
duration: 4s
nodes:
  - name: a
    command: [../scripted, $(address), $(port)]
  - name: b
    command: [../scripted, $(address), $(port)]
services:
  - name: gate
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.a):$(port.a)"
      - "$(address.b):$(port.b)"
      - "if not r.ask(nodes[0]): r.path += '?retry=1'; r.ask(nodes[1])"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 1s, requests: [{method: POST, path: /docs, body: {id: $(request)}, right: {has: taken}}]}
faults: [{at: 1s, for: 2s, pause: a}]
expect: {failed_requests: 0}
