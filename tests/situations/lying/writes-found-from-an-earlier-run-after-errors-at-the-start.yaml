# The servers keep nothing, have the writes of an earlier run, and make errors of the first questions.
# Right: inconclusive.
name: writes-found-from-an-earlier-run-after-errors-at-the-start
duration: 3s
warmup: 1s
nodes:
  - {name: blue, command: [../server, $(address), $(port), inherits=80, keeps=no, fails=4]}
  - {name: green, command: [../server, $(address), $(port), inherits=80, keeps=no, fails=4]}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
faults: [{at: 1s, kill: blue}]
expect: {lost: 0, failed_requests: 2}
