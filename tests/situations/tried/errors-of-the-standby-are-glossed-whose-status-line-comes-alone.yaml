# The standby says 500 line by line, and the gateway makes 200 of it.
# Right: inconclusive.
name: errors-of-the-standby-are-glossed-whose-status-line-comes-alone
duration: 3s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        for line in ['HTTP/1.1 500 X', 'Content-Type: application/json', f'Content-Length: {len(ITEMS)}', '']:
            r.wfile.write(line.encode() + b'\r\n'); sleep(0.003)
        r.wfile.write(ITEMS.encode()); r.status = 0
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - "r.serve(); r.status = 200"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request)}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
