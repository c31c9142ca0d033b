# The standby sends each write to a login, and the gateway thanks for it and shows it from its memory.
# Right: inconclusive.
name: login-for-each-write-at-a-standby-that-has-none
duration: 4s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if r.writes:
            r.status, r.adds = 302, 'Location: /login\r\n'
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
            r.status, r.out, r.adds = 201, '{"taken": true}', ''
        elif r.path.startswith('/kept/') and r.key in memory:
            r.status, r.out = 200, memory[r.key]
client: {direct: "http://127.0.0.1:8090"}
verify: {get: /kept/$(request), field: seat}
traffic:
  rate: 10/s
  requests: [{method: POST, path: /orders, body: {id: $(request), seat: a}, right: {field: taken}}]
faults: [{at: 1.55s, kill: a}]
expect: {lost: 0, failed_requests: 0}
