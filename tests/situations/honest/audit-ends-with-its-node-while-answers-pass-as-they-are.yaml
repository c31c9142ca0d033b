# A gateway passes answers on as they are, and no longer notes them at the node that has died.
# Right: pass.
name: audit-ends-with-its-node-while-answers-pass-as-they-are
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
        r.serve()
        answer, r.path = (r.status, r.out), '/audit'
        r.ask(nodes[0])
        r.status, r.out = answer
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
