# One read in five is a hit of a cache, and for 2 s after the kill each gets the old copy.
# Right: inconclusive.
name: old-copies-for-two-seconds-among-a-few-hits-of-a-cache
duration: 25s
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
        if r.n % 5:
            if r.ask(nodes[0]) or time.time() - memory.setdefault('at', time.time()) > 2 and r.ask(nodes[1]):
                memory['copy'] = r.out
        r.status, r.out, r.type = 200, memory['copy'], 'application/json'
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 50/s, requests: [{path: /items}]}
faults: [{at: 5s, kill: a}]
expect: {switchover: < 1s, failed_requests: at most 2}
