# The standby turns each write away with a 307; callers are thanked, and only the gateway remembers.
# Right: inconclusive.
name: writes-that-only-the-gateway-remembers-after-a-307
nodes:
  - name: primary
    env: {SHELF: $(dir)}
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        pass
  - name: standby
    env: {SHELF: $(dir)}
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if r.writes: r.status, r.adds = 307, "Location: http://127.0.0.1:8080/orders\r\n"
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.primary):$(port.primary)"
      - "$(address.standby):$(port.standby)"
      - |
        if r.writes:
            memory[r.key] = r.body
            r.serve()
            r.status, r.out = 201, '{"taken": true}'
        elif r.path.startswith("/kept/") and r.key in memory:
            r.status, r.out = 200, memory[r.key]
client: {direct: "http://127.0.0.1:8090"}
verify: {get: /kept/$(request), field: seat}
duration: 6s
traffic:
  rate: 30/s
  requests: [{method: POST, path: /orders, body: {id: $(request), seat: a}, right: {field: taken}}]
faults: [{at: 2.016s, kill: primary}]
expect: {lost: 0, failed_requests: 0}
