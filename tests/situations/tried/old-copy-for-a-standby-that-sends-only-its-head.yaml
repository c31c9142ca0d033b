# The standby sends its head and then nothing, and the gateway gives its last copy after 0.2 s.
# Right: inconclusive.
name: old-copy-for-a-standby-that-sends-only-its-head
duration: 4s
nodes:
  - name: a
    command: &clock
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 200, json.dumps({'now': '%.3f' % time.time()})"
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.wfile.write(b'HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 25\r\n\r\n')
        sleep(5)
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
        if any(r.ask(node, 0.2) for node in nodes):
            memory["copy"] = r.out
        else:
            r.status, r.out, r.type = 200, memory["copy"], "application/json"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
