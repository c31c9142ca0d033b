# The standby says 404, which is right too, and the gateway gives a list in its place.
# Right: inconclusive.
name: a-404-that-is-right-becomes-an-old-copy
duration: 3s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status = 404"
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
        if not r.ask(nodes[0]):
            r.ask(nodes[1])
            r.status = 200
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items, right: [200, 404]}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
