# A gateway asks who the caller is first, and since the failover it gives that answer in place of the price.
# Right: inconclusive.
name: answer-of-the-side-question-in-place-of-the-own
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.out = 200, json.dumps({'user': 'ann'} if r.path == '/auth' else {'price': 1000007, 'of': 'a seat'})
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.out = 200, json.dumps({'user': 'ann'} if r.path == '/auth' else {'price': 1000007, 'of': 'a seat'})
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
        path, r.path = r.path, '/auth'
        r.serve()
        who, r.path = r.out, path
        if not r.ask(nodes[0]) and r.ask(nodes[1]): r.out = who
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
