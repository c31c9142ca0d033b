# The standby says 103 and then 500, and the gateway an old copy.
# Right: inconclusive.
name: gateway-covers-a-standby-that-sends-early-hints
duration: 3s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.wfile.write(b'HTTP/1.1 100 Continue\r\n\r\n'); r.status = 500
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
        r.serve(); r.status = 200
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
