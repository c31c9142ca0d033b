# The standby takes 0.4 s, and the gateway answers by itself after 0.1 s.
# Right: inconclusive.
name: gateway-covers-a-standby-that-answers-late
duration: 3s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        sleep(0.4)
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
        any(r.ask(node, 0.1) for node in nodes); r.status, r.out = 200, ITEMS
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
