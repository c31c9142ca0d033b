# Writes are sent again with their key, which no server heeds.
# Right: inconclusive.
name: writes-with-a-key-that-my-servers-ignore
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {attempt_timeout: 300ms, retry: {idempotency_key: true}}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 525ms, for: 1s, pause: blue}]
expect: {failed_requests: 0}
