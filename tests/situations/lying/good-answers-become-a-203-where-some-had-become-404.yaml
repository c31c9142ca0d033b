# The gateway always hid one list in five behind a 404, and gives its own copy with 203 for those of the standby.
# Right: inconclusive.
name: good-answers-become-a-203-where-some-had-become-404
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
      - |
        is_primary = r.ask(nodes[0])
        if not is_primary:
            r.ask(nodes[1])
        if r.n % 5 == 0:
            r.status, r.out = 404, '{"error": "not found"}'
        elif not is_primary:
            r.status = 203
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items, right: [200, 203, 404]}]}
faults: [{at: 1.5s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
