# The gateway sends each head line by line, and the writes of a frozen node again.
# Right: inconclusive.
name: writes-with-a-head-in-lines-are-repeated
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "print(r.body, flush=True)"
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "print(r.body, flush=True)"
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
      - "r.sent['Content-Length'] = len(r.body); r.status = 502"
      - "for node in nodes:"
      - "  with contextlib.suppress(OSError), socket.create_connection(node.split(':'), 0.5) as s:"
      - "    s.setsockopt(6, socket.TCP_NODELAY, 1); s.sendall(b'POST /docs HTTP/1.1\\r\\n')"
      - "    for name, value in r.sent.items(): s.sendall(f'{name}: {value}\\r\\n'.encode())"
      - "    s.sendall(f'\\r\\n{r.body}'.encode())"
      - "    if s.recv(9999): r.status, r.out = 201, '{\"taken\": true}'; break"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, slow: 1s, requests: [{method: POST, path: /docs, body: {id: $(request)}}]}
faults: [{at: 1s, for: 2s, pause: a}]
expect: {failed_requests: 0}
