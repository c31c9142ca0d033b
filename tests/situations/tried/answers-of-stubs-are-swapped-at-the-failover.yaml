# Writers who wait for the frozen stub get the standby's receipts for each other.
# Right: fail.
name: answers-of-stubs-are-swapped-at-the-failover
duration: 4s
nodes: [{name: a}, {name: b}]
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
        if not r.ask(nodes[0], 0.2):
            r.ask(nodes[1])
            pair = r.n // 2
            memory[pair, r.n % 2] = r.out
            sleep(0.1)
            r.out = memory.get((pair, 1 - r.n % 2), r.out)
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 40/s, requests: [{method: POST, path: /api/reservations, body: {seat: $(request)}}]}
faults: [{at: 1s, for: 2s, hang: a}]
expect: {failed_requests: 0, corrupted: 0, lost: 0}
