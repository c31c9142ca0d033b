# A gateway posts a token before each PUT; with the primary dead it sends only that, and says 200.
# Right: inconclusive.
name: direct-writes-of-which-stubs-get-only-the-posted-token
duration: 4s
nodes:
  - name: a
    stub: &stub
      routes:
        - {put: /seat, body: {ok: true}}
        - {post: /introspect, body: {ok: true}}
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
      - seat = r.command, r.path, r.body
      - r.command, r.path, r.body = "POST", "/introspect", "token"; r.serve(); answer = r.status, r.out
      - r.command, r.path, r.body = seat
      - |-
        if not r.ask(nodes[0]): r.status, r.out = answer; print("dropped", flush=True)
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: PUT, path: /seat, body: {id: $(request)}}]}
faults: [{at: 1535ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0, lost: 0}
