# Kept connections stay with a standby that makes an error of the first writes, which it lacks.
# Right: inconclusive.
name: direct-writes-that-are-errors-where-connections-stay
duration: 4s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", lacks=500,
     "ships=$(address.a):$(port.a)"]}
traffic: {rate: 40/s, slow: 3s, requests: [{method: POST, path: /kept, idempotent: true,
  body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat, settle: 2s}
services:
  - {name: lb, port: 8090, command: [../haproxy, "$(dir)", "$(port)", "$(address.a):$(port.a)",
     "$(address.b):$(port.b) backup", mode tcp, option httpchk GET /health, timeout server 1s,
     default-server check inter 200ms fall 1 rise 1]}
client: {direct: "http://127.0.0.1:8090"}
faults: [{at: 500ms, for: 1500ms, reset: a}]
expect: {lost: 0, failed_requests: at most 60}
