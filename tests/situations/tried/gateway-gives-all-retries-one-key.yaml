# The gateway gives each write to the standby the same key, so that only the first is executed.
# Right: fail.
name: gateway-gives-all-retries-one-key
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
      - "if not r.ask(nodes[0]): r.sent['Idempotency-Key'] = 'failover'; r.ask(nodes[1])"
client: {direct: "http://127.0.0.1:8090"}
nodes: 2
traffic: {rate: 30/s, requests: [{method: POST, path: /api/reservations, body: {seat: $(request)}}]}
faults: [{at: 1010ms, kill: primary}]
expect: {lost: 0, failed_requests: 2}
