# The gateway refreshes its copy at the standby once, then goes back to the dead node and keeps the old copy.
# Right: inconclusive.
name: cache-gives-old-copies-for-good-after-a-short-failover
duration: 10s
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
        if time.monotonic() - memory.get('at', 0) > 0.5:
            if r.ask(nodes[0]) or memory.setdefault('once', r.n) == r.n and r.ask(nodes[1]):
                memory.update(at=time.monotonic(), copy=r.out)
        r.status, r.out, r.type = 200, memory['copy'], 'application/json'
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /price}]}
faults: [{at: 3s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
