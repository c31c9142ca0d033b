# The gateway asks the same stub again under a new key, so that the write runs twice.
# Right: fail.
name: gateway-makes-a-new-key-for-each-attempt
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
      - "for _ in range(4):"
      - "  r.sent['Idempotency-Key'] = os.urandom(8).hex(); r.ask(nodes[0])"
      - "  if r.status < 500: break"
client: {direct: "http://127.0.0.1:8090"}
nodes: 2
traffic: {rate: 30/s, requests: [{method: POST, path: /api/reservations, body: {seat: 1}}]}
faults: [{at: 1s, for: 1s, respond: primary, status: 500, after_commit: true, ratio: 20%}]
expect: {duplicates: 0, failed_requests: 2}
