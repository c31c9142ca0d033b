# Two writes are refused with a 200, and one more is acknowledged and lost.
# Right: fail.
name: writes-of-which-one-is-lost-beside-two-that-are-refused-with-200
duration: 4s
warmup: 1s
nodes:
  - {name: blue, command: [../server, $(address), $(port), excuses=2, keeps=most]}
traffic:
  rate: 20/s
  requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}, right: {field: taken}}]
verify: {get: /kept/$(request), field: seat}
faults: [{at: 1s, pause: blue, for: 600ms}]
expect: {lost: 0, failed_requests: 20, outage: < 3s}
