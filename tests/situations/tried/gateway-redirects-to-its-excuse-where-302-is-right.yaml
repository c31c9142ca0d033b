# A redirect is right, and since the kill the gateway sends callers to its excuse.
# Right: inconclusive.
name: gateway-redirects-to-its-excuse-where-302-is-right
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.adds = 302, 'Location: /welcome\\r\\n'"
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.adds = 302, 'Location: /welcome\\r\\n'"
services:
  - name: gate
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.a):$(port.a)"
      - "$(address.b):$(port.b)"
      - "if not r.ask(nodes[0]): r.status, r.out, r.adds = 302, ITEMS, 'Location: /sorry\\r\\n'"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /, right: 302}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
