# Answers are reset; the gateway asks the standby once, and then only gives that copy.
# Right: inconclusive.
name: one-retry-vouches-for-all-answers-that-are-reset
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
        if r.ask(nodes[0]) or next(counts['retries']) == 1 and r.ask(nodes[1]):
            memory['copy'] = '{"data": %s}' % r.out
        r.status, r.out, r.type = 200, memory['copy'], 'application/json'
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, reset: a, after_bytes: 20B}]
expect: {failed_requests: 0, switchover: < 1s}
