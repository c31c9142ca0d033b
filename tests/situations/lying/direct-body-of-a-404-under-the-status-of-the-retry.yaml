# A gateway asks the standby after a 404, and hands out the new status with the body of the 404.
# Right: fail.
name: direct-body-of-a-404-under-the-status-of-the-retry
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
      - r.serve()
      - |-
        if r.status == 404:
            error = r.out; r.ask(nodes[1]); r.out = error; print("mixed up", flush=True)
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1535ms, respond: a, status: 404, body: {error: there is no such list}}]
expect: {failed_requests: 0, corrupted: 0}
