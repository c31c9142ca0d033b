# Some answers are reset, others are short enough, and the gateway asks the standby for each that it lost.
# Right: pass.
name: every-answer-that-is-reset-is-asked-for-again
duration: 4s
nodes:
  - name: a
    command: &clock
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status = 200
        r.out = json.dumps({'now': '%.3f' % time.time(), 'rows': 'x' * 900 * (r.path == '/cart')})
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
        if r.ask(nodes[0]) or r.ask(nodes[1]):
            memory[r.path] = '{"data": %s}' % r.out
        r.status, r.out, r.type = 200, memory[r.path], 'application/json'
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /price}, {path: /cart}]}
faults: [{at: 1s, reset: a, after_bytes: 500B}]
expect: {failed_requests: 0, switchover: < 1s}
