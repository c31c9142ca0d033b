# After the kill no write reaches a node; callers are thanked by a gateway that passes no number on.
# Right: inconclusive.
name: writes-that-only-a-gateway-without-numbers-remembers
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
        pass
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.primary):$(port.primary)"
      - |
        r.sent = {}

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
  requests: [{method: PUT, path: /orders, body: {id: $(request), seat: a}, right: {field: taken}}]
faults: [{at: 2.02s, kill: primary}]
expect: {lost: 0, failed_requests: 0}
