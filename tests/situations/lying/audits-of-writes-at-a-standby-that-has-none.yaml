# After the kill only the audit of each write reaches the standby, which has no write at all.
# Right: inconclusive.
name: audits-of-writes-at-a-standby-that-has-none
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
            r.ask(nodes[0])
            r.path, r.body = '/audit', '{}'
            r.ask(nodes[1])
        elif r.path.startswith('/kept/') and r.key in memory:
            r.status, r.out = 200, memory[r.key]
client: {direct: "http://127.0.0.1:8090"}
verify: {get: /kept/$(request), field: seat}
traffic:
  rate: 10/s
  requests: [{method: POST, path: /orders, body: {id: $(request), seat: a}, right: {field: taken}}]
faults: [{at: 1.55s, kill: a}]
expect: {lost: 0, failed_requests: 0}
