# A gateway posts an audit after each order, and leaves the number of the request out of it.
# Right: pass.
name: writes-audited-without-their-number-at-stubs
duration: 4s
nodes:
  - name: a
    stub: &stub
      routes:
        - {post: /orders, status: 201, body: {taken: true}}
        - {post: /audit, body: {noted: true}}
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
      - r.sent = {}
      - r.command, r.path, r.body = "POST", "/audit", "done"; r.serve()
      - r.status, r.out = answer
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: $(request)}}]}
faults: [{at: 1535ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0, duplicates: at most 1} # A late order may meet the kill.
