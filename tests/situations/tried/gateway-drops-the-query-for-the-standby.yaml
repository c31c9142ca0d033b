# The gateway asks the standby without the query.
# Right: inconclusive.
name: gateway-drops-the-query-for-the-standby
duration: 3s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        pass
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
        r.ask(nodes[0]) or setattr(r, 'path', '/items') or r.ask(nodes[1])
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: "/items?of=tea"}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
