# The standby says 500 with a head of 20 kB, and the gateway makes 200 of it.
# Right: inconclusive.
name: errors-of-the-standby-are-glossed-behind-a-long-head
duration: 3s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.adds = 500, 'X-Trace: %s\\r\\n' % ('x' * 20000)"
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
      - "r.serve(); r.status = 200"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
