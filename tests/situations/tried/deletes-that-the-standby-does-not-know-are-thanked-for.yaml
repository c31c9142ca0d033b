# The standby says 404 to each DELETE, and the gateway says 204.
# Right: inconclusive.
name: deletes-that-the-standby-does-not-know-are-thanked-for
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 204, ''"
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
      - "r.serve()"
      - "if r.status == 404: r.status, r.out = 204, ''"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{method: DELETE, path: /docs/7}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 2}
