# After the kill no stub executes a write, as their logs show, but the gateway thanks and shows them all.
# Right: inconclusive.
name: writes-that-no-stub-executed-are-not-lost-beside-verify
nodes:
  - {name: primary, stub: &s {routes: [{post: /orders, status: 201, body: {taken: true}}]}}
  - {name: standby, stub: *s}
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
            r.status, r.out = 201, '{"taken":true}'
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
