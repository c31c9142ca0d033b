# The gateway thanks for mails that the standby refuses, while the verified orders are kept.
# Right: inconclusive.
name: mails-swallowed-beside-verified-orders
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)"]
    env: {SHELF: "$(dir)"}
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)", "if r.path == '/mails': r.status = 500"]
    env: {SHELF: "$(dir)"}
services:
  - name: lb
    port: 8090
    command: [../scripted, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)", "r.serve()",
      "if r.status == 500: r.status, r.out = 201, '{\"taken\": true}'"]
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 30/s
  requests:
    - {method: POST, path: /orders, body: {id: "$(request)", seat: a}}
    - {method: POST, path: /mails, body: {to: a}}
verify: {get: /kept/$(request), field: seat}
faults: [{at: 2015ms, kill: a}]
expect: {failed_requests: at most 2, lost: 0}
