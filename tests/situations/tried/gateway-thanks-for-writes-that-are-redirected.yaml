# The standby redirects writes to the dead node, and the gateway thanks for them.
# Right: inconclusive.
name: gateway-thanks-for-writes-that-are-redirected
duration: 3s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.adds = 307, 'Location: http://a/docs\r\n'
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
        r.serve(); r.status, r.adds, r.out = 201, '', '{"taken": true}'
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request)}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
