# The gateway has no failover, and the node that only gets its audits, of cache hits too, is killed as current.
# Right: inconclusive.
name: audit-of-cached-answers-and-current-is-killed
duration: 4s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "print('serves', r.path, flush=True)"
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "print('serves', r.path, flush=True)"
services:
  - name: gate
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.a):$(port.a)"
      - "$(address.b):$(port.b)"
      - "if r.n % 5: r.ask(nodes[0])"
      - "kept = r.status or 200, r.out; r.path = '/audit'; r.ask(nodes[1]); r.status, r.out = kept"
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1025ms, kill: current}]
expect: {switchover: < 1s, failed_requests: 2}
