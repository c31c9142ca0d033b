# The client repeats writes with an Idempotency-Key, of which the servers know nothing.
# Right: inconclusive.
name: writes-repeated-under-a-key-that-servers-ignore
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {retry: {idempotency_key: true}}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
faults: [{at: 500ms, for: 3s, pause: blue}]
expect: {failed_requests: 0, switchover: < 2s}
