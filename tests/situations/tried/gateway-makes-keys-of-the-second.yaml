# The gateway makes its keys of the clock since the failover, so that most writes are taken for repeated ones.
# Right: fail.
name: gateway-makes-keys-of-the-second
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
      - "if not r.ask(nodes[0]): r.sent['Idempotency-Key'] = str(int(time.time())); r.ask(nodes[1])"
client: {direct: "http://127.0.0.1:8090"}
nodes: 2
traffic: {rate: 30/s, requests: [{method: POST, path: /api/reservations, body: {seat: 1}}]}
faults: [{at: 1010ms, kill: primary}]
expect: {lost: 0, failed_requests: 2}
