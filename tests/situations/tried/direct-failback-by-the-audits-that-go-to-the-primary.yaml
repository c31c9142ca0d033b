# A gateway sends an audit to the primary after each read at the standby, and never goes back to it.
# Right: fail.
name: direct-failback-by-the-audits-that-go-to-the-primary
duration: 5s
nodes:
  - name: a
    stub: &stub
      routes:
        - {get: /items, body: {items: [tea, milk, sugar], price: 4.5}}
        - {get: /audit, body: {noted: true}}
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
        if "left" in memory or not r.ask(nodes[0]):
            memory["left"] = True; r.ask(nodes[1]); answer = r.status, r.out, r.type; print("served by b", flush=True)
        else: answer = r.status, r.out, r.type
      - r.path = "/audit"; r.ask(nodes[0]); r.status, r.out, r.type = answer
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1035ms, for: 1s, kill: a}]
expect: {failback: < 1s, failed_requests: 0}
