# After the kill the gateway thanks for each write and keeps it only in its memory; no node has any write.
# Right: inconclusive.
name: writes-that-only-the-gateway-remembers-beside-an-empty-standby
nodes:
  - {name: primary, command: [../scripted, $(address), $(port)]}
  - {name: standby, command: [../scripted, $(address), $(port)]}
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.primary):$(port.primary)"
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
faults: [{at: 2.02s, kill: primary}]
expect: {lost: 0, failed_requests: 0}
