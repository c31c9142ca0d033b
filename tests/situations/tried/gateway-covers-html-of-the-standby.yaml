# The standby gives a page for people, and the gateway an old copy in its place.
# Right: inconclusive.
name: gateway-covers-html-of-the-standby
duration: 3s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status, r.type, r.out = 200, 'text/html', '<p>Back soon</p>'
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
        r.serve(); r.type, r.out = 'application/json', ITEMS
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
