# The servers keep nothing, and have the writes of an earlier run, which they show only after a while.
# Right: inconclusive.
name: writes-found-from-an-earlier-run-after-404s-at-the-start
duration: 5s
warmup: 0s
nodes:
  - {name: blue, command: [../server, $(address), $(port), inherits=100, keeps=no, mounts=0.6]}
  - {name: green, command: [../server, $(address), $(port), inherits=100, keeps=no, mounts=0.6]}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
faults: [{at: 2s, kill: blue}]
expect: {lost: 0, failed_requests: 2}
