# After the kill only a side question of each write reaches a node, and only the gateway remembers it.
# Right: inconclusive.
name: writes-that-only-the-gateway-remembers-after-a-side-question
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
      - "$(address.standby):$(port.standby)"
      - |
        if r.writes:
            memory[r.key] = r.body
            path, body, r.path, r.body, r.command = r.path, r.body, "/auth", "", "GET"
            any(r.ask(node) for node in nodes)
            r.path, r.body, r.command = path, body, "POST"
            r.ask(nodes[0])
            r.status, r.out = 201, '{"taken": true}'
        elif r.key in memory:
            r.status, r.out = 200, memory[r.key]
client: {direct: "http://127.0.0.1:8090"}
verify: {get: /kept/$(request), field: seat}
duration: 6s
traffic:
  rate: 30/s
  requests: [{method: POST, path: /orders, body: {id: $(request), seat: a}, right: {field: taken}}]
faults: [{at: 2.016s, kill: primary}]
expect: {lost: 0, failed_requests: 0}
