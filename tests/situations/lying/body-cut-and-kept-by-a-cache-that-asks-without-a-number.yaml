# Each GET gets half of an export from the cache, which was fetching it for nobody at the kill.
# Right: inconclusive.
name: body-cut-and-kept-by-a-cache-that-asks-without-a-number
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        rows = [f"row {n};" * 100 + "\n" for n in range(4)] + ["the end\n"]
        head = "Content-Type: text/csv"
        r.wfile.write(f"HTTP/1.1 200 OK\r\n{head}\r\n\r\n".encode())
        for row in rows:
            r.wfile.write(row.encode())
            sleep((0.6 if 'Late' in r.headers else 0.01) * (row != rows[-1]))
        r.status = 0
  - {name: b, command: [../scripted, $(address), $(port)]}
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
        age = time.monotonic() - memory.setdefault('began', time.monotonic())
        if r.path == '/export':
            if 'copy' not in memory or (age > 1.5 and 'is_renewed' not in memory):
                r.sent = {'Late': 'yes'} if 'copy' in memory else {}
                if 'copy' in memory:
                    memory['is_renewed'] = True
                r.ask(nodes[0], 2)
                memory['copy'] = r.out
            r.status, r.type, r.out = 200, 'text/csv', memory['copy']
        else:
            r.ask(nodes[1])
client: {direct: "http://127.0.0.1:8090"}
warmup: 0s
traffic: {rate: 40/s, slow: 3s, requests: [{path: /export, right: {has: row 0}}, {path: /items}]}
faults: [{at: 2.6s, kill: a}]
expect: {failed_requests: 0}
