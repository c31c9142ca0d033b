# The gateway gives two callers a 404 where the standby is too slow for it.
# Right: inconclusive.
name: direct-says-404-for-two-slow-answers
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)", "if r.n in (5, 25): sleep(0.3)"]
services:
  - name: lb
    port: 8090
    command: [../scripted, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
      "r.ask(nodes[0]) or r.ask(nodes[1], 0.2)", "if r.status == 502: r.status = 404"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /api/providers}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
