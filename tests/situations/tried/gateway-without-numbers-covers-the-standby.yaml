# The gateway drops the numbers, and makes 200 of the 500 of the standby.
# Right: inconclusive.
name: gateway-without-numbers-covers-the-standby
duration: 3s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status = 500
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
        r.sent = {}; r.serve(); r.status = 200
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
