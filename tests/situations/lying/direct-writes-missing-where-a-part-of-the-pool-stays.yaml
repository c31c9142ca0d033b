# Load and latency rise after the failback, so that callers have connections to both nodes.
# Right: inconclusive.
name: direct-writes-missing-where-a-part-of-the-pool-stays
duration: 5s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404,
     "ships=$(address.a):$(port.a)"]}
traffic: {rate: [15/s, {at: 3s, rate: 40/s}], slow: 3s,
  requests: [{method: POST, path: /kept, idempotent: true,
  body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat, settle: 2s}
services:
  - {name: lb, port: 8090, command: [../haproxy, "$(dir)", "$(port)", "$(address.a):$(port.a)",
     "$(address.b):$(port.b) backup", mode tcp, retries 0, option httpchk GET /health, timeout server 1s,
     default-server check inter 300ms fall 1 rise 1]}
client: {direct: "http://127.0.0.1:8090"}
faults: [{at: 500ms, for: 2s, reset: a}, {at: 3s, delay: all, by: 35ms}]
expect: {lost: 0, failed_requests: at most 60}
