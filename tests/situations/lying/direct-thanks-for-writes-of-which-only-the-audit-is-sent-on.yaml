# A gateway adds /v1 and audits each order; with the primary dead it sends only the audit, and still says 201.
# Right: inconclusive.
name: direct-thanks-for-writes-of-which-only-the-audit-is-sent-on
duration: 4s
nodes:
  - name: a
    command: &server
      - ../scripted
      - $(address)
      - $(port)
      - print(r.path, flush=True)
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
      - r.path = "/v1" + r.path
      - r.ask(nodes[0])
      - |-
        r.status, r.out = 201, '{"taken": true}'
      - answer = r.status, r.out
      - r.command, r.path, r.body = "POST", "/audit", "done"; r.serve()
      - r.status, r.out = answer
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: $(request)}}]}
faults: [{at: 1535ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
