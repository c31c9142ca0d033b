# A 404 is right, and since the kill the gateway gives it without asking anybody.
# Right: inconclusive.
name: gateway-says-404-itself-where-404-is-right
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - 'r.status, r.out = 404, ''{"error": "not found"}'''
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - 'r.status, r.out = 404, ''{"error": "not found"}'''
services:
  - name: gate
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.a):$(port.a)"
      - "$(address.b):$(port.b)"
      - 'if not r.ask(nodes[0]): r.status, r.out = 404, ''{"error": "not found"}'''
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /gone, right: 404}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
