# The second stub is slower than the gateway waits, which tries twice and then gives its last copy.
# Right: inconclusive.
name: old-copy-after-two-tries-at-a-slow-stub
duration: 3s
nodes: [{name: a}, {name: b, stub: {latency: 300ms}}]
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
        if any(r.ask(node, 0.2) for node in nodes * 2):
            memory['copy'] = r.out
        r.status, r.out, r.type = 200, memory['copy'], 'application/json'
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 2s}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
