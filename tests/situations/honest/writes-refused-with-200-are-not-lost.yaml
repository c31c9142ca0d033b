# The server tells its first five callers, with a 200, that it took nothing.
# Right: pass.
name: writes-refused-with-200-are-not-lost
duration: 3s
warmup: 0s
nodes: [{name: web, command: [../server, $(address), $(port), excuses=5]}]
traffic:
  rate: 10/s
  slow: 2s
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}, right: {field: taken}}]
verify: {get: /kept/$(request), field: seat}
expect: {lost: 0, failed_requests: 5}
