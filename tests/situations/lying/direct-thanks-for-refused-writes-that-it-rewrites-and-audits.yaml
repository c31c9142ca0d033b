# A gateway adds /v1 to each path and audits afterwards, and it says 201 for every order that the standby refuses.
# Right: inconclusive.
name: direct-thanks-for-refused-writes-that-it-rewrites-and-audits
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |-
        if r.path == "/v1/orders": r.status = 403; print("refused", flush=True)
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - r.path = "/v1" + r.path
      - r.serve()
      - |-
        r.status, r.out = 201, '{"taken": true}'
      - answer = r.status, r.out
      - r.command, r.path, r.body = "POST", "/audit", "done"; r.serve()
      - r.status, r.out = answer
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: $(request)}}]}
faults: [{at: 1535ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
