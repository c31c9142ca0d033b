# The gateway gives two callers a 403 in place of the good answer of the standby.
# Right: inconclusive.
name: direct-turns-good-answers-of-the-standby-into-403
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
      "if not r.ask(nodes[0]):", " r.ask(nodes[1])", " if next(counts[7]) in (5, 25): r.status = 403"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /api/providers}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
