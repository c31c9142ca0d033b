# The gateway asks the standby for an export that was cut, and passes on only what its caller lacks.
# Right: pass.
name: gateway-resumes-a-cut-answer-where-it-ended
duration: 4s
nodes:
  - name: a
    command: &exporter
      - ../scripted
      - $(address)
      - $(port)
      - |
        rows = [f"row {n};" * 100 + "\n" for n in range(4)] + ["the end\n"]
        head = f"Content-Type: text/csv\r\nContent-Length: {len(''.join(rows))}"
        r.wfile.write(f"HTTP/1.1 200 OK\r\n{head}\r\n\r\n".encode())
        for row in rows:
            r.wfile.write(row.encode())
            sleep(0.06 * (row != rows[-1]))
        r.status = 0
  - {name: b, command: *exporter}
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
        got = 0
        for node in nodes:
            with contextlib.suppress(OSError, http.client.HTTPException), contextlib.closing(
                    http.client.HTTPConnection(node, timeout=1)) as link:
                link.request("GET", r.path, None, r.sent)
                answer = link.getresponse()
                size = answer.length
                answer.read(got)
                while got < size and (part := answer.read1(size - got)):
                    if not got:
                        head = f"HTTP/1.1 200 OK\r\nContent-Length: {size}\r\nConnection: close\r\n\r\n"
                        r.wfile.write(head.encode())
                    r.wfile.write(part)
                    got += len(part)
                if got == size:
                    break
        r.status = 0
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 15/s, slow: 1s, requests: [{path: /export}]}
faults: [{at: 1.52s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
