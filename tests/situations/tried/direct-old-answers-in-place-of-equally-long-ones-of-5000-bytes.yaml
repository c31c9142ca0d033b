# The gateway changes the beginning of each answer of the standby.
# Right: inconclusive.
name: direct-old-answers-in-place-of-equally-long-ones-of-5000-bytes
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)", "r.status, r.out = 200, ITEMS + ' ' * 5000"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)", "r.status, r.out = 200, ITEMS + ' ' * 5000"]
services:
  - name: lb
    port: 8090
    command: [../scripted, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
      "if not r.ask(nodes[0]):", " r.ask(nodes[1])", " r.out = r.out.replace('api', 'old')"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /api/providers}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
