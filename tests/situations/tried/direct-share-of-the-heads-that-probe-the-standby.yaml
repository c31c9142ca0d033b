# A gateway probes the standby by HEAD after each read, and lets it serve nobody.
# Right: fail.
name: direct-share-of-the-heads-that-probe-the-standby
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
      - r.serve(); answer = r.status, r.out, r.type
      - r.command = "HEAD"; r.ask(nodes[1]); r.command, (r.status, r.out, r.type) = "GET", answer
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1535ms, delay: a, by: 150ms}]
expect: {failed_requests: 0, share.b: at least 30%}
