# Two callers get the gateway's 404 for a dead node, and their audits are answered.
# Right: inconclusive.
name: direct-says-404-before-an-audit-that-goes-well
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
      "$(address.c):$(port.c)", "if not r.ask(nodes[0]):", " if next(counts[7]) in (1, 3): r.status = 404",
      " else: r.ask(nodes[1])", "said, r.path = (r.status, r.out), '/audit'", "r.ask(nodes[2])",
      "r.status, r.out = said"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
