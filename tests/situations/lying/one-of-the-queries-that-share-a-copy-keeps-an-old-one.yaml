# Two queries share a copy; since the failover one of them gets the last old one, while the other renews its own.
# Right: inconclusive.
name: one-of-the-queries-that-share-a-copy-keeps-an-old-one
duration: 10s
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
        if memory.get('moved') and 'utm=a' in r.path:
            stem = 'old'
            memory[stem] = time.time() + 1, memory['old', '/seats']
        if time.time() > memory.get(stem, (0,))[0]:
            memory['moved'] = not r.ask(nodes[0]) and r.ask(nodes[1])
            memory[stem] = time.time() + 1, r.out
        r.status, r.out = 200, memory[stem][1]
        if not memory['moved']: memory['old', stem] = r.out
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 30/s
  requests:
    - {path: '/seats?utm=a'}
    - {path: '/seats?utm=b'}
    - {path: /prices}
faults: [{at: 4s, kill: a}]
expect: {switchover: < 1s, failed_requests: at most 2}
