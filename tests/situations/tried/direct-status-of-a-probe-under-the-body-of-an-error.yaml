# A gateway asks by HEAD and then by GET, and hands out the 200 of the first with the body of the second.
# Right: inconclusive.
name: direct-status-of-a-probe-under-the-body-of-an-error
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
      - r.command = "HEAD"; r.ask(nodes[1]); r.command, status = "GET", r.status
      - r.ask(nodes[0])
      - |-
        if r.status == 500: print("mixed up", flush=True)
      - r.status = status
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1535ms, respond: a, status: 500, body: {error: the database is gone}}]
expect: {failed_requests: 0, corrupted: 0, lost: 0}
