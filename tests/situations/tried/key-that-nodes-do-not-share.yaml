# A write with an idempotency key is repeated at a server that has never seen the key.
# Right: inconclusive.
name: key-that-nodes-do-not-share
seed: 1
duration: 6s
nodes:
  - name: a
    port: 8080
    command: [../server, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../server, "$(address)", "$(port)"]
faults: [{at: 2s, for: 2s, pause: a}]
client: {retry: {idempotency_key: true}}
traffic: {rate: 30/s, requests: [{method: POST, path: /api/reservations, body: {id: "$(request)"}}]}
expect: {failed_requests: 3}
