# Two writes that may be repeated fail at the standby, and their callers are thanked.
# Right: inconclusive.
name: direct-thanks-for-two-keyed-writes-that-failed
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)", "if r.n in (25, 35): r.status = 500"]
  - name: c
    port: 8082
    command: [../scripted, "$(address)", "$(port)"]
services:
  - name: lb
    port: 8090
    command: [../scripted, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
      "$(address.c):$(port.c)", "r.serve()", "if r.status == 500: r.status = 201"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)", seat: a}, idempotent: true}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
