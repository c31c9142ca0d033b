# The gateway sends writes in chunks over kept connections, and again to the standby if the first node is silent.
# Right: inconclusive.
name: writes-are-repeated-in-chunks
duration: 3s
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
      - |
        r.sent = {**r.sent, 'Transfer-Encoding': 'chunked', 'Connection': 'close'}
        r.body = '%x\r\n%s\r\n0\r\n\r\n' % (len(r.body), r.body)
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request)}}]}
faults: [{at: 1s, for: 1s, pause: a}]
expect: {failed_requests: 0}
