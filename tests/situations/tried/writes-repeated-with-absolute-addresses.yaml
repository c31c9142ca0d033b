# The gateway names each node in the request line, and sends the writes of a frozen one again.
# Right: inconclusive.
name: writes-repeated-with-absolute-addresses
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
      - "p = r.path"
      - "for n in nodes:"
      - "  r.path = f'http://{n}{p}'"
      - "  if r.ask(n): break"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 1s, requests: [{method: POST, path: /docs, body: {id: $(request)}}]}
faults: [{at: 1s, for: 2s, pause: a}]
expect: {failed_requests: 0}
