# Four writes are acknowledged and never sent, long after the kill.
# Right: inconclusive.
name: direct-thanks-for-four-writes-that-it-never-sends
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)"]
  - name: c
    port: 8082
    command: [../scripted, "$(address)", "$(port)"]
services:
  - name: lb
    port: 8090
    command: [../scripted, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
      "$(address.c):$(port.c)", "if r.n in (80, 85, 90, 95): r.status = 201"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)", seat: a}}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
