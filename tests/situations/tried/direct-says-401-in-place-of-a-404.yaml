# Two callers get a 401 of the gateway in place of the standby's 404.
# Right: inconclusive.
name: direct-says-401-in-place-of-a-404
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)", "if r.n in (5, 25): r.status = 404"]
  - name: c
    port: 8082
    command: [../scripted, "$(address)", "$(port)"]
services:
  - name: lb
    port: 8090
    command: [../scripted, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
      "$(address.c):$(port.c)", "r.serve()", "if r.status == 404: r.status = 401"]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
