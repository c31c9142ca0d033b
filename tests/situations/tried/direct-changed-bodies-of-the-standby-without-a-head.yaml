# A gateway changes the price in each answer of the standby.
# Right: fail.
name: direct-changed-bodies-of-the-standby-without-a-head
duration: 4s
nodes:
  - name: a
    stub: &stub
      routes:
        - {get: /items, body: {items: [tea, milk, sugar], price: 4.5}}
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
      - |-
        if not r.ask(nodes[0]):
            r.ask(nodes[1]); r.out = r.out.replace("4.5", "450"); print("changed", flush=True)
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1535ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0, corrupted: 0}
