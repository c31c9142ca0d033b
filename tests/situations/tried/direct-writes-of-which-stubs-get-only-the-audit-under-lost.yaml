# A gateway audits each PUT; with the primary dead it sends only the audit, and still says 200.
# Right: inconclusive.
name: direct-writes-of-which-stubs-get-only-the-audit-under-lost
duration: 4s
nodes:
  - name: a
    stub: &stub
      routes:
        - {put: /seat, body: {ok: true}}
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
      - r.ask(nodes[0]) or print("dropped", flush=True)
      - r.command, r.path, r.body = "POST", "/audit", "done"; r.serve()
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: PUT, path: /seat, body: {id: $(request)}}]}
faults: [{at: 1535ms, kill: a}]
expect: {failed_requests: 0, lost: 0}
