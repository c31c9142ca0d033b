# The gateway thanks for orders that the standby refuses, while the register is sound.
# Right: inconclusive.
name: orders-swallowed-beside-a-sound-register
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)"]
    env: {SHELF: "$(dir)"}
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)", "if r.path == '/orders': r.status = 500"]
    env: {SHELF: "$(dir)"}
services:
  - name: lb
    port: 8090
    command: [../scripted, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)", "r.serve()",
      "if r.status == 500: r.status, r.out = 201, '{\"taken\": true}'"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{method: POST, path: /orders, body: {id: "$(request)", seat: a}}]}
register:
  write: {put: /docs/$(key), body: {note: $(value)}}
  read: {get: /docs/$(key), field: note}
faults: [{at: 2015ms, kill: a}]
expect: {failed_requests: at most 2, lost: 0}
