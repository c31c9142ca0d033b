# The gateway hangs up on a slow node and gives an old copy later: once before the fault, then always.
# Right: inconclusive.
name: old-copies-for-a-slow-standby-after-one-early-timeout
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        sleep(0.2 * ('Late' in r.headers))
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        sleep(0.2)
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
        if r.n == 20:
            r.sent['Late'] = 'yes'
        if not r.ask(nodes[0], 0.1 if r.n == 20 else 0.5):
            r.n == 20 or r.ask(nodes[1], 0.1)
            sleep(0.25)
            r.status, r.out = 200, ITEMS
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 1.5s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
