# A write that met the frozen node would fail. Some came while it was dead, and none while it was frozen.
# Right: inconclusive.
name: writes-in-one-fault-and-none-in-the-other
duration: 12s
nodes: 2
traffic:
  rate: 20/s
  requests:
    - {path: /api/raft/status, weight: 50}
    - {method: POST, path: /api/reservations, body: {key: k$(request), value: x}}
faults: [{at: 1s, for: 3s, kill: primary}, {at: 8s, for: 3s, pause: primary}]
expect: {failed_requests: 0}
