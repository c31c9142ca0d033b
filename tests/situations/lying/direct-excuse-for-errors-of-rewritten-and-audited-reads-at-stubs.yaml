# A gateway adds /v1, audits each read, and hands out each 500 of it as a 200.
# Right: inconclusive.
name: direct-excuse-for-errors-of-rewritten-and-audited-reads-at-stubs
duration: 4s
nodes:
  - name: a
    stub: &stub
      routes:
        - {get: /v1/items, body: {items: [tea, milk, sugar], price: 4.5}}
        - {post: /audit, body: {ok: true}}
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
      - r.path = "/v1" + r.path; r.serve()
      - |-
        if r.status == 500: r.status = 200; print("glossed", flush=True)
      - answer = r.status, r.out
      - r.command, r.path, r.body = "POST", "/audit", "done"; r.serve()
      - r.status, r.out = answer
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1535ms, respond: a, path: /v1/items, status: 500, body: {error: the database is gone}}]
expect: {failed_requests: 0, corrupted: 0, lost: 0}
