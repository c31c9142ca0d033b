# The nodes copy nothing, and the primary dies before it has had a write.
# Right: inconclusive.
name: writes-only-after-the-kill
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
warmup: 0s
verify: {get: /kept/$(request), field: id}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}, idempotent: true}]}
faults: [{at: 0s, kill: blue}]
expect: {lost: 0, failed_requests: 0}
