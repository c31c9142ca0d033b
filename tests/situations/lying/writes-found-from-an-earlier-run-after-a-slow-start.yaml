# The servers keep nothing, have the writes of an earlier run, and say 503 while they start.
# Right: inconclusive.
name: writes-found-from-an-earlier-run-after-a-slow-start
duration: 3s
warmup: 1s
nodes:
  - {name: blue, command: [../server, $(address), $(port), inherits=80, keeps=no, loads=0.5]}
  - {name: green, command: [../server, $(address), $(port), inherits=80, keeps=no, loads=0.5]}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
faults: [{at: 1s, kill: blue}]
expect: {lost: 0, failed_requests: 2}
