# The gateway numbers its keys from 1 again after its restart, so the stub takes new writes for old ones.
# Right: fail.
name: gateway-counts-its-keys-anew-after-its-restart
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
      - "r.sent['Idempotency-Key'] = str(r.n)"
client: {direct: "http://127.0.0.1:8090"}
nodes: 2
traffic: {rate: 30/s, requests: [{method: POST, path: /api/reservations, body: {seat: 1}}]}
faults: [{at: 1010ms, for: 300ms, kill: gate}]
expect: {lost: 0, downtime: < 2s}
