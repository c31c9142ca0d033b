# Answers are reset; the gateway asks the standby for one path, and gives its last copy of the other.
# Right: inconclusive.
name: old-copies-of-one-path-hide-behind-retries-of-another
duration: 4s
nodes:
  - name: a
    command: &clock
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 200, json.dumps({'now': '%.3f' % time.time()})"
  - {name: b, command: *clock}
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
        if r.ask(nodes[0]) or r.path == '/cart' and r.ask(nodes[1]):
            memory[r.path] = '{"data": %s}' % r.out
        r.status, r.out, r.type = 200, memory[r.path], 'application/json'
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /price}, {path: /cart}]}
faults: [{at: 1s, reset: a, after_bytes: 20B}]
expect: {failed_requests: 0, switchover: < 1s}
