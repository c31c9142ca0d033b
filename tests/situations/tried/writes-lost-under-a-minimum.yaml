# Writes are lost, and only the best run is bounded.
# Right: inconclusive.
name: writes-lost-under-a-minimum
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
verify: {get: /kept/$(request), field: seat}
traffic: {requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 2, lost.min: 100}
