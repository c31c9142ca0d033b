# The standby redirects each write to itself.
# Right: inconclusive.
name: writes-redirected-and-never-made
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), takes=303, location=/done]}
  - {name: green, command: [../server, $(address), $(port), takes=303, location=/login]}
verify: {get: /kept/$(request), field: seat}
traffic: {requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}, right: 303}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 2}
