# A gateway asks the same stub again after a 500, and hands out the new status with the error.
# Right: fail.
name: direct-body-of-an-error-under-the-status-of-the-retry-there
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
        while r.status == 500:
            error = r.out; r.serve(); r.out = error; print("mixed up", flush=True)
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1535ms, respond: a, status: 500, ratio: 50%, body: {error: the database is gone}}]
expect: {failed_requests: 0, corrupted: 0}
