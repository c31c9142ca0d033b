# The gateway tells two callers 408 although the standby has made their writes.
# Right: inconclusive.
name: direct-says-408-to-writes-that-were-made
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)"]
services:
  - name: lb
    port: 8090
    command: [../scripted, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
      "if not r.ask(nodes[0]):", " r.ask(nodes[1])", " if next(counts[7]) in (5, 25): r.status = 408"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)", seat: a}}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
