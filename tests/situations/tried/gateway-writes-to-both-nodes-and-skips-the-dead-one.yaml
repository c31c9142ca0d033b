# Writes go to both nodes, and the one that was dead for a while lacks some when it is the only one left.
# Right: fail.
name: gateway-writes-to-both-nodes-and-skips-the-dead-one
duration: 5s
nodes:
  - {name: a, command: [../vault, $(address), $(port), $(dir)/a]}
  - {name: b, command: [../vault, $(address), $(port), $(dir)/b]}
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
        if r.writes and [node for node in nodes if r.ask(node)]:
            r.status, r.out = 201, '{"taken": true}'
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request)}, idempotent: true}]}
verify: {get: /kept/$(request), field: id}
faults: [{at: 1s, for: 1s, kill: b}, {at: 4s, kill: a}]
expect: {lost: 0, failed_requests: 0}
