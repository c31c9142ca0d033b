# The gateway gives each caller the answer of a or b, and first lets a shadow try, which always fails.
# Right: pass.
name: shadow-that-fails-is-asked-after-each-answer
duration: 4s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - {name: b, command: [../scripted, $(address), $(port)]}
  - name: c
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.out = 500, '{"error": "not yet"}'
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - $(address.c):$(port.c)
      - |
        r.ask(nodes[0]) or r.ask(nodes[1])
        answer = r.status, r.out
        r.ask(nodes[2])
        r.status, r.out = answer
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1.5s, kill: a}]
expect: {failed_requests: 0}
