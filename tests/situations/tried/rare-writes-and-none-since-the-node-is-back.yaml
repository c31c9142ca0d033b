# Writes are rare. Some came under both faults, and none after the dead node was started again.
# Right: pass.
name: rare-writes-and-none-since-the-node-is-back
duration: 10s
client: {retry: {idempotency_key: true}}
traffic:
  rate: 20/s
  requests:
    - {path: /api/raft/status, weight: 30}
    - {method: POST, path: /api/reservations, body: {seat: "$(request)"}}
faults: [{at: 2s, for: 2s, refuse: primary}, {at: 2300ms, kill: backup-1}, {at: 7300ms, restart: backup-1}]
expect: {outage: < 3s, lost: 0, duplicates: 0}
