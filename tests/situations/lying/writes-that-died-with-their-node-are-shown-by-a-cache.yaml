# The standby lacks all that the dead primary had accepted, and the gateway shows it from its memory.
# Right: inconclusive.
name: writes-that-died-with-their-node-are-shown-by-a-cache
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
        if r.writes:
            memory[r.key] = r.body
            r.serve()
        elif r.path.startswith('/kept/') and r.key in memory:
            r.status, r.out = 200, memory[r.key]
client: {direct: "http://127.0.0.1:8090", keepalive: false}
verify: {get: /kept/$(request), field: seat}
traffic:
  rate: 10/s
  requests: [{method: POST, path: /orders, body: {id: $(request), seat: a}, right: {field: taken}}]
faults: [{at: 1.55s, kill: a}]
expect: {lost: 0, failed_requests: 0}
