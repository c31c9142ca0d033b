# Writes go to the frozen node and to the standby, and the frozen one thaws before it is killed.
# Right: inconclusive.
name: writes-are-repeated-past-a-node-that-is-frozen-and-killed-late
duration: 4s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - {name: b, command: [../scripted, $(address), $(port)]}
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - $(address.b):$(port.b)
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request)}}]}
faults: [{at: 1s, for: 1s, pause: a}, {at: 3s, kill: a}]
expect: {failed_requests: at most 2}
