# With the primary dead a gateway hangs up on each request but the first of a connection.
# Right: fail.
name: direct-hangs-up-on-kept-connections-after-the-kill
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
      - r.uses = getattr(r, "uses", 0) + 1
      - |-
        if r.uses > 1 and not r.ask(nodes[0]): r.status = 0
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1535ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
