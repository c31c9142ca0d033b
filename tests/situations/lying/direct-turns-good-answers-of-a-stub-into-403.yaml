# The gateway gives two callers a 403 in place of the good answer of a stub.
# Right: inconclusive.
name: direct-turns-good-answers-of-a-stub-into-403
duration: 4s
nodes:
  - {name: a}
  - {name: b}
services:
  - name: lb
    port: 8090
    command: [../scripted, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
      "if not r.ask(nodes[0]):", " r.ask(nodes[1])", " if next(counts[7]) in (5, 25): r.status = 403"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /api/providers}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
