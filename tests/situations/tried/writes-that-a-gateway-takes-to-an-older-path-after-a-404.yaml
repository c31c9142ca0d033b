# A gateway tries an older path after a 404, which nobody can tell from a report of the failure.
# Right: inconclusive.
name: writes-that-a-gateway-takes-to-an-older-path-after-a-404
duration: 4s
nodes:
  - name: a
    command: &server
      - ../scripted
      - $(address)
      - $(port)
      - |-
        if r.path == "/orders": r.status = 404
        else: print("made", r.key, flush=True)
  - {name: b, command: *server}
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - r.serve()
      - |-
        if r.status == 404: r.path = "/v1" + r.path; r.serve()
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: $(request)}}]}
faults: [{at: 1535ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
