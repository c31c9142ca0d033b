# A gateway puts each answer together from two, and gets both from the standby.
# Right: pass.
name: parts-of-each-answer-all-fail-over
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.out = 200, json.dumps({'price': '%.3f' % time.time()})
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.out = 200, json.dumps({'price': '%.3f' % time.time()})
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
        parts = []
        for r.path in '/items', '/stock':
            r.serve()
            parts.append(json.loads(r.out))
        r.out = json.dumps(parts)
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
