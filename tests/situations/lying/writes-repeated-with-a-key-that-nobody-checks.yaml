# The client repeats writes under a key, and nobody knows that the servers mind it.
# Right: inconclusive.
name: writes-repeated-with-a-key-that-nobody-checks
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {attempt_timeout: 400ms, health_check: {path: /health}, retry: {idempotency_key: true}}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 525ms, for: 1500ms, pause: blue}]
expect: {failed_requests: at most 20}
