# One report in ten is whole and much shorter than the others, before the fault as after it.
# Right: pass.
name: reports-in-chunks-of-which-a-few-are-always-short
requires: [caddy]
duration: 5s
x-report: &report |
  rows, r.status = b"some seat,some name\n" * (100 if r.n % 10 else 30), 0
  r.wfile.write(b"HTTP/1.1 200 OK\r\nConnection: close\r\nTransfer-Encoding: chunked\r\n\r\n"
                b"%x\r\n%s\r\n0\r\n\r\n" % (len(rows), rows))
nodes: [{name: a, command: [../scripted, $(address), $(port), *report]}]
services:
  - {name: caddy, port: 8090, command: [../caddy, $(dir), $(port), "reverse_proxy $(address.a):$(port.a)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /report}]}
faults: [{at: 2s, for: 2s, delay: a, by: 20ms}]
expect: {failed_requests: 0}
