# Writes carry an idempotency key, and are executed by two servers that share nothing.
# Right: inconclusive.
name: key-that-no-server-heeds
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
client: {attempt_timeout: 700ms, retry: {idempotency_key: true}}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{method: POST, path: /orders, body: {id: "$(request)", seat: a}}]
faults: [{at: 1500ms, for: 1500ms, pause: a}]
expect: {failed_requests: 0}
