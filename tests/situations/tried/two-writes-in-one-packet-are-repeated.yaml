# The gateway sends each write of a frozen node again, in one packet behind a health check.
# Right: inconclusive.
name: two-writes-in-one-packet-are-repeated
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
      - "import socket"
      - "if r.ask(nodes[0]): pass"
      - "else:"
      - "  s = socket.create_connection(nodes[1].split(':')); r.sent['Content-Length'] = len(r.body)"
      - "  head = ''.join(f'{name}: {value}\\r\\n' for name, value in r.sent.items())"
      - "  s.sendall(f'GET /health HTTP/1.1\\r\\nHost: b\\r\\n\\r\\nPOST /docs
        HTTP/1.1\\r\\n{head}\\r\\n{r.body}'.encode())"
      - "  sleep(0.05); s.recv(9999); s.close(); r.status, r.out = 201, '{\"taken\": true}'"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 1s, requests: [{method: POST, path: /docs, body: {id: $(request)}}]}
faults: [{at: 1s, for: 2s, pause: a}]
expect: {failed_requests: 0}
