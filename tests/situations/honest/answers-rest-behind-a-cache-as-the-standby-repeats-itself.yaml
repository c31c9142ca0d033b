# Prices cease to change after the failover, and the cache gets the same one from the standby again and again.
# Right: pass.
name: answers-rest-behind-a-cache-as-the-standby-repeats-itself
duration: 5s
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
        r.status, r.out = 200, json.dumps({'price': '1800000000.000'})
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
        if time.time() > memory.get('due', 0):
            r.serve()
            memory.update(due=time.time() + 0.2, copy=r.out)
        r.status, r.out = 200, memory['copy']
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
