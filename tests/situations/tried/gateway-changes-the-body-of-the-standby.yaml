# Since the kill the gateway puts another text of the same length in the place of the answer.
# Right: inconclusive.
name: gateway-changes-the-body-of-the-standby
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
        r.ask(nodes[0]) or r.ask(nodes[1]) and setattr(r, 'out', ITEMS.replace('api', 'xyz'))
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
