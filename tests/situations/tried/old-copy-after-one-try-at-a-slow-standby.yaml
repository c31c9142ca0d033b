# The standby is slower than the gateway waits, which then gives its last copy.
# Right: inconclusive.
name: old-copy-after-one-try-at-a-slow-standby
duration: 4s
nodes:
  - name: a
    command: &clock
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 200, json.dumps({'now': '%.3f' % time.time()})"
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "sleep(0.3); r.status, r.out = 200, json.dumps({'now': '%.3f' % time.time()})"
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
        if any(r.ask(node, 0.2) for node in nodes):
            memory['copy'] = '{"data": %s}' % r.out
        r.status, r.out, r.type = 200, memory['copy'], 'application/json'
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /price}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0, switchover: < 2s}
