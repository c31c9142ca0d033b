# A write is lost, and the server has it from an earlier, shorter run, which it shows only after a while.
# Right: inconclusive.
name: writes-found-from-a-shorter-run-after-404s-at-the-start
duration: 8s
warmup: 0s
nodes:
  - {name: blue, command: [../server, $(address), $(port), inherits=60, skips=20, mounts=0.6]}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
faults: [{at: 5s, pause: blue, for: 600ms}]
expect: {lost: 0, failed_requests: 20, outage: < 3s}
