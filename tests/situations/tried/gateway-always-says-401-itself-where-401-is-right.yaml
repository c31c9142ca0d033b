# The gateway turns each caller away itself, so no node is ever tried.
# Right: inconclusive.
name: gateway-always-says-401-itself-where-401-is-right
duration: 4s
nodes:
  - name: a
    command: [../scripted, $(address), $(port)]
  - name: b
    command: [../scripted, $(address), $(port)]
services:
  - name: gate
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.a):$(port.a)"
      - "$(address.b):$(port.b)"
      - 'r.status, r.out = 401, ''{"error": "who are you"}'''
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items, right: 401}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
