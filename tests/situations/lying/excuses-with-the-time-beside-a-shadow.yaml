# A gateway asks a shadow too, and once its only real node is dead it gives excuses that tell the time.
# Right: inconclusive.
name: excuses-with-the-time-beside-a-shadow
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.out = 200, json.dumps({'$(name)': time.time()})
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.out = 200, json.dumps({'$(name)': time.time()})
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
        out = r.ask(nodes[0]) and r.out or json.dumps({'error': '%.3f' % time.time()})
        r.ask(nodes[1])
        r.status, r.out = 200, out
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, downtime: < 1s}
