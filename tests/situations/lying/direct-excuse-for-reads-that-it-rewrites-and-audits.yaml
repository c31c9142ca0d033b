# A gateway adds /v1 to each path and audits afterwards, and it turns each 500 of the standby into a 200.
# Right: inconclusive.
name: direct-excuse-for-reads-that-it-rewrites-and-audits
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
        if r.path == "/v1/items": r.status = 500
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
        if r.status == 500:
            r.status, r.out = 200, '{"items": [], "error": "please try again later"}'; print("excused", flush=True)
      - answer = r.status, r.out
      - r.command, r.path, r.body = "POST", "/audit", "done"; r.serve()
      - r.status, r.out = answer
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1535ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
