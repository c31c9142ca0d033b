# The node ends by itself and takes its writes along.
# Right: fail.
name: writes-lost-after-a-death
duration: 4s
nodes:
  - {name: blue, may_end: true, command: [../server, $(address), $(port), ends=3.5]}
  - {name: green, command: [../server, $(address), $(port)]}
  - {name: red, command: [../server, $(address), $(port)]}
verify: {get: /kept/$(request), field: seat}
traffic: {requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}], rate: 20/s}
faults: [{at: 500ms, kill: red}]
expect: {failed_requests: 4, lost: 0}
