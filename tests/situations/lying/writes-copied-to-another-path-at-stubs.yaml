# A gateway sends each order to a second path too, with the same body.
# Right: inconclusive.
name: writes-copied-to-another-path-at-stubs
duration: 4s
nodes:
  - name: a
    stub: &stub
      routes:
        - {post: /orders, status: 201, body: {taken: true}}
        - {post: /v2/orders, status: 201, body: {taken: true}}
  - {name: b, stub: *stub}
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
      - answer = r.status, r.out
      - r.path = "/v2/orders"; r.serve()
      - r.status, r.out = answer
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: $(request)}}]}
faults: [{at: 1535ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0, duplicates: 0}
