# A gateway drops the query when it turns to the standby.
# Right: inconclusive.
name: direct-query-lost-at-the-failover-without-an-audit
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
        if not r.ask(nodes[0]): r.path = r.path.partition("?")[0]; r.ask(nodes[1])
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: "/items?of=ada"}]}
faults: [{at: 1535ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
