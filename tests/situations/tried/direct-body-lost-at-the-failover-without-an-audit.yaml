# A gateway has used up the body of an order when it turns to the standby.
# Right: inconclusive.
name: direct-body-lost-at-the-failover-without-an-audit
duration: 4s
nodes:
  - name: a
    command: &server
      - ../scripted
      - $(address)
      - $(port)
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
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: $(request)}}]}
faults: [{at: 1535ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
