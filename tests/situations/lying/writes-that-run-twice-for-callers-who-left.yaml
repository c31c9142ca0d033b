# Writes are executed twice although their callers have given up.
# Right: inconclusive.
name: writes-that-run-twice-for-callers-who-left
client: {retry: {methods: all}, attempt_timeout: 200ms}
nodes: [{name: a},{name: b, stub: {latency: 150ms}}]
traffic: {cancel: {ratio: 100%, after: 300ms}, requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults: [{at: 2s, for: 3s, slow: a, by: 1s}]
expect: {failed_requests: 0, cancelled: 400}
