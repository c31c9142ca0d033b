# The gateway renews its copy once, while the stub's answers are damaged, and gives it to all who follow.
# Right: fail.
name: damaged-copy-of-a-cache-goes-to-many-callers
duration: 4s
warmup: 0s
nodes:
  - name: a
    stub:
      routes:
        - get: /seats
          body: >
            Seats:
            free free free free free free free free free free free free free free free free free free free taken
            free free free free free free free free free free free free free free free free free free free taken
            free free free free free free free free free free free free free free free free free free free taken
            free free free free free free free free free free free free free free free free free free free taken
services:
  - name: gateway
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - $(address.a):$(port.a)
      - |
        age = time.monotonic() - memory.setdefault('began', time.monotonic())
        if 'copy' not in memory or (age > 1.5 and 'is_renewed' not in memory):
            if r.ask(nodes[0], 0.2) and r.status == 200:
                if r.out != memory.setdefault('copy', r.out):
                    memory.update(copy=r.out, is_renewed=True)
        r.status, r.type, r.out = 200, 'text/plain', memory['copy']
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /seats, right: {has: Seats}}]}
faults: [{at: 1s, for: 2s, corrupt: a, ratio: 0.2%}]
expect: {corrupted: at most 5, failed_requests: at most 200}
