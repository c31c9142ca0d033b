# The gateway answers one path itself since the kill, and only the other path says what is right.
# Right: inconclusive.
name: has-of-one-entry-beside-an-excuse-for-another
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
      - "if r.path == '/items': r.serve()"
      - 'elif not r.ask(nodes[0]): r.status, r.out = 200, ''{"items": ["nothing", "just", "now"], "from": "gate"}'''
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items, right: {has: api-1}}, {path: /offers}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
