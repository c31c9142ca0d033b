# Answers of the primary vanish, the standby says 500, and a gateway that wraps all bodies gives its last copy.
# Right: inconclusive.
name: wrapped-old-copy-for-lost-answers-and-a-standby-that-says-500
duration: 4s
nodes:
  - name: a
    command: &clock
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 200, json.dumps({'now': '%.3f' % time.time()})"
  - {name: b, command: [../server, $(address), $(port), status=500]}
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
            if any(r.ask(node, 0.2) for node in nodes) and r.status == 200:
                memory["copy"] = json.dumps({"data": json.loads(r.out)})
        r.status, r.out, r.type = 200, memory["copy"], "application/json"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, blackhole: a, direction: out}]
expect: {failed_requests: 0, switchover: < 1s}
