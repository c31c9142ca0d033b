# The standby lacks the writes of the node that was killed.
# Right: inconclusive.
name: writes-lost-without-a-bound
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
verify: {get: /kept/$(request), field: seat}
traffic: {requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 2}
