# The gateway gives two callers a 404 where the standby's answer breaks off.
# Right: inconclusive.
name: direct-says-404-for-answers-that-break-off
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)",
      "if r.n in (5, 25): r.wfile.write(b'HTTP/1.1 200 OK\\r\\nContent-Length: 50\\r\\n\\r\\n{'); r.status = 0"]
services:
  - name: lb
    port: 8090
    command: [../scripted, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)", "r.serve()",
      "if r.status == 502: r.status = 404"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /api/providers}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
