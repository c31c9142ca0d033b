# Two queries share a copy, and since the failover they get that of another path.
# Right: inconclusive.
name: queries-that-share-a-copy-get-that-of-another-path
duration: 8s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.out = 200, json.dumps({r.path.split('?')[0]: '%.3f' % time.time()})
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.out = 200, json.dumps({r.path.split('?')[0]: '%.3f' % time.time()})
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
        stem = r.path.split('?')[0]
        if time.time() > memory.get(stem, (0,))[0]:
            memory['moved'] = not r.ask(nodes[0]) and r.ask(nodes[1])
            memory[stem] = time.time() + 1, r.out
        r.status, r.out = 200, memory[stem][1]
        if memory['moved']: r.out = memory['/prices'][1]
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 30/s
  requests:
    - {path: '/seats?utm=a', right: {has: '}'}}
    - {path: '/seats?utm=b', right: {has: '}'}}
    - {path: /prices, right: {has: '}'}}
faults: [{at: 4s, kill: a}]
expect: {switchover: < 1s, failed_requests: at most 2}
