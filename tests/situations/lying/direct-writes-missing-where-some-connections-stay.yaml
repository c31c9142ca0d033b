# The connections of some clients stay with a standby without the first writes.
# Right: inconclusive.
name: direct-writes-missing-where-some-connections-stay
duration: 6s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404,
     "ships=$(address.a):$(port.a)"]}
traffic: {rate: 40/s, slow: 3s, requests: [{method: POST, path: /kept, idempotent: true,
  body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat, settle: 2s}
services:
  - {name: lb, port: 8090, command: [../haproxy, "$(dir)", "$(port)", "$(address.a):$(port.a)",
     "$(address.b):$(port.b) backup", mode tcp, option httpchk GET /health, timeout server 9s,
     default-server check inter 200ms fall 1 rise 1]}
client: {direct: "http://127.0.0.1:8090", instances: 40}
faults: [{at: 500ms, for: 600ms, reset: a}]
expect: {lost: 0, failed_requests: at most 60}
