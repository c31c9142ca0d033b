# Writes of 300 kB run at both servers once the first is slow.
# Right: inconclusive.
name: large-writes-are-repeated-by-the-gateway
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
      - "r.body = r.body + ' ' * 300000; r.sent = {'Cookie': 'x' * 30000, **r.sent}"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request)}}]}
faults: [{at: 1s, for: 1s, pause: a}]
expect: {failed_requests: 0}
