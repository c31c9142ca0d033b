# A gateway that audits each request turns to the standby with the query as it was.
# Right: pass.
name: direct-query-kept-at-the-failover-before-an-audit
duration: 4s
nodes:
  - name: a
    command: &server
      - ../scripted
      - $(address)
      - $(port)
      - "if r.path == '/items?of=ada': r.status, r.out = 200, ITEMS.replace('api', 'ada')"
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
      - r.ask(nodes[0]) or r.ask(nodes[1])
      - answer = r.status, r.out
      - r.command, r.path, r.body = "POST", "/audit", "read"; r.serve()
      - r.command, (r.status, r.out) = "GET", answer
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: "/items?of=ada"}]}
faults: [{at: 1525ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
