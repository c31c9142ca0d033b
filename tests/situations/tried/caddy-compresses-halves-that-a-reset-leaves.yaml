# Connections to the server are reset midway, and Caddy compresses each half and ends it properly.
# Right: fail.
name: caddy-compresses-halves-that-a-reset-leaves
duration: 5s
requires: [caddy]
x-app: &app
  - ../scripted
  - $(address)
  - $(port)
  - |
    rows = ["%06d,some seat,some name\n" % n for n in range(100 + r.n * 37 % 50)] + ["total\n"]
    r.status = 0
    r.wfile.write(f"HTTP/1.1 200 OK\r\nContent-Type: text/csv\r\nConnection: close\r\n".encode())
    r.wfile.write(f"Content-Length: {len(''.join(rows))}\r\n\r\n".encode())
    for n, row in enumerate(rows): r.wfile.write(row.encode()); n % 30 == 29 and sleep(0.05)
nodes: [{name: a, command: *app}, {name: b, command: *app}]
client: {direct: "http://127.0.0.1:8090"}
services:
  - name: lb
    port: 8090
    command: [../caddy, $(dir), $(port), encode gzip,
              "reverse_proxy $(address.a):$(port.a) $(address.b):$(port.b) {", lb_policy first,
              lb_try_duration 1s, lb_try_interval 20ms, fail_duration 10s, "}"]
traffic: {rate: 40/s, requests: [{path: /export, headers: {Accept-Encoding: gzip}}]}
faults: [{at: 2s, for: 2s, reset: a, after_bytes: 1KiB}]
expect: {failed_requests: 0, downtime: < 100ms}
