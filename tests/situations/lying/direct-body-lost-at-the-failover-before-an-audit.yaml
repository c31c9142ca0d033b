# A gateway that audits each order has used up its body when it turns to the standby, which takes empty orders.
# Right: inconclusive.
name: direct-body-lost-at-the-failover-before-an-audit
duration: 4s
nodes:
  - name: a
    command: &server
      - ../scripted
      - $(address)
      - $(port)
      - |-
        if r.path == "/orders" and not r.body: print("empty order", flush=True)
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
      - |-
        if not r.ask(nodes[0]): r.body = ""; r.ask(nodes[1])
      - answer = r.status, r.out
      - r.command, r.path, r.body = "POST", "/audit", "done"; r.serve()
      - r.status, r.out = answer
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: $(request)}}]}
faults: [{at: 1535ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
