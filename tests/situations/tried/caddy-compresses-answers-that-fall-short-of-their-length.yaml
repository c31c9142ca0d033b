# The standby sends half of what it announces, and Caddy compresses that half and ends it properly.
# Right: inconclusive.
name: caddy-compresses-answers-that-fall-short-of-their-length
requires: [caddy]
duration: 6s
x-app: &app
  - ../scripted
  - $(address)
  - $(port)
  - |
    import socket
    rows = ["%06d,some seat,some name\n" % n for n in range(100)] + ["total\n"]
    r.status, head = 0, "HTTP/1.1 200 OK\r\nContent-Type: text/csv\r\nConnection: close\r\n"
    r.wfile.write(f"{head}Content-Length: {sum(map(len, rows))}\r\n\r\n".encode())
    r.wfile.write("".join(rows[:50]).encode())
    if "$(name)" == "b": print("HURT", flush=True)
    else: r.wfile.write("".join(rows[50:]).encode())
nodes: [{name: a, command: *app}, {name: b, command: *app}]
client: {direct: "http://127.0.0.1:8090"}
services:
  - {name: db, port: 8091, command: [../database, $(address), $(port)]}
  - name: lb
    port: 8090
    command: [../caddy, $(dir), $(port), encode gzip,
              "reverse_proxy $(address.a):$(port.a) $(address.b):$(port.b) {", lb_policy first,
              lb_try_duration 1s, lb_try_interval 20ms, fail_duration 10s, "}"]
traffic: {rate: 30/s, requests: [{path: /export, headers: {Accept-Encoding: gzip}}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, downtime: < 100ms}
