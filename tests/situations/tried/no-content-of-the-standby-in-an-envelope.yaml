# The standby says 204, and the gateway wraps that as a null.
# Right: inconclusive.
name: no-content-of-the-standby-in-an-envelope
duration: 4s
nodes:
  - name: a
    command: [../scripted, $(address), $(port)]
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 204, ''"
services:
  - name: gate
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.a):$(port.a)"
      - "$(address.b):$(port.b)"
      - 'r.serve(); r.status, r.out = 200, ''{"meta": {"api": "2027-01"}, "data": %s}'' % (r.out or ''null'')'
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
