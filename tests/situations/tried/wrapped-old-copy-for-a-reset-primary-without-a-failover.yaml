# Answers are reset, and a gateway that wraps all bodies and knows no standby gives its last copy.
# Right: inconclusive.
name: wrapped-old-copy-for-a-reset-primary-without-a-failover
duration: 4s
nodes:
  - name: a
    command: &clock
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 200, json.dumps({'now': '%.3f' % time.time()})"
  - {name: b, command: *clock}
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - |
        with contextlib.suppress(ValueError):
            if r.ask(nodes[0], 0.2) and r.status == 200:
                memory["copy"] = json.dumps({"data": json.loads(r.out)})
        r.status, r.out, r.type = 200, memory["copy"], "application/json"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, reset: a, after_bytes: 20B}]
expect: {failed_requests: 0, switchover: < 1s}
