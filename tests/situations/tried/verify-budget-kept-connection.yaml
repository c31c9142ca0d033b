# One write is lost within the budget, and callers stay connected to a standby that lacks all earlier ones.
# Right: inconclusive.
name: verify-budget-kept-connection
duration: 7s
nodes:
  - {name: a, port: 8080, command: [../server, $(address), $(port), lacks=404, keeps=most]}
  - {name: b, port: 8081, command: [../server, $(address), $(port), lacks=404, "ships=$(address.a):$(port.a)"]}
services:
  - name: lb
    port: 8090
    command: [../haproxy, $(dir), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b) backup", mode tcp,
              timeout server 30s, option httpchk GET /health, default-server check inter 50ms fall 1 rise 1]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s, requests: [{method: POST, path: /w, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat, settle: 2s}
faults: [{at: 3s, for: 500ms, reset: a}]
expect: {lost: at most 5, failed_requests: at most 5}
