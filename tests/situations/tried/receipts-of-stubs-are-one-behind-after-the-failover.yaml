# Since the failover each caller gets the reservation of the one before.
# Right: fail.
name: receipts-of-stubs-are-one-behind-after-the-failover
duration: 4s
services:
  - name: gate
    port: 8090
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "$(address.primary):$(port.primary)"
      - "$(address.backup-1):$(port.backup-1)"
      - "if not r.ask(nodes[0]): r.ask(nodes[1]); r.out, memory[0] = memory.get(0, r.out), r.out"
client: {direct: "http://127.0.0.1:8090"}
nodes: 2
traffic: {rate: 30/s, requests: [{method: POST, path: /api/reservations, body: {seat: $(request)}}]}
faults: [{at: 1010ms, kill: primary}]
expect: {failed_requests: 2, corrupted: 0, lost: 0}
