# Two callers get the gateway's 404 in place of the standby's redirect to a login.
# Right: inconclusive.
name: direct-says-404-for-a-redirect-of-the-standby
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)", "if r.n in (5, 25): r.status = 302"]
  - name: c
    port: 8082
    command: [../scripted, "$(address)", "$(port)"]
services:
  - name: lb
    port: 8090
    command: [../scripted, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
      "$(address.c):$(port.c)", "r.serve()", "if r.status == 302: r.status = 404"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
