# Once its database is gone the primary says 500; a gateway asks the standby, and hands out its 200 with that error.
# Right: inconclusive.
name: direct-error-of-my-server-under-the-status-of-the-retry
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |-
        if r.n > 50: r.status, r.out = 500, '{"error": "the database is gone"}'
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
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
        if r.status == 500:
            error = r.out; r.ask(nodes[1]); r.out = error; print("mixed up", flush=True)
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1480ms, delay: a, by: 150ms}]
expect: {failed_requests: 0}
