# Writes are sent again with an idempotency key that the nodes ignore.
# Right: inconclusive.
name: writes-twice-with-a-key-that-is-ignored
duration: 5s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir)]}
  - {name: b, command: [../store, $(address), $(port), $(dir)]}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request), note: hello world}}]}
verify: {get: /docs/$(request), field: note}
client: {attempt_timeout: 300ms, retry: {idempotency_key: true}}
faults: [{at: 1s, for: 3s, pause: a}]
expect: {lost: 0, switchover: < 1s, failed_requests: at most 2}
