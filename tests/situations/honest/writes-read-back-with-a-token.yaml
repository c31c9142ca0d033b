# The server wants a token, which 'verify' has from the write.
# Right: pass.
name: writes-read-back-with-a-token
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", token=Authorization]}
traffic:
  rate: 20/s
  requests: [{method: POST, path: /kept, headers: {Authorization: Bearer t}, body: {id: "$(request)", seat: a}}]
verify: {get: /kept/$(request), field: seat}
faults: [{at: 1s, for: 300ms, pause: blue}]
expect: {lost: 0, failed_requests: 0}
