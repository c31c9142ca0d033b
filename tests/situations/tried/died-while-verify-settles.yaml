# The only node with the writes crashes after the traffic.
# Right: inconclusive.
name: died-while-verify-settles
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), ends=6.5, by=SEGV]}
  - {name: green, command: [../server, $(address), $(port)]}
verify: {get: /kept/$(request), field: seat, settle: 3s}
traffic: {requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}], rate: 20/s}
faults: [{at: 1s, kill: green}]
expect: {failed_requests: 0, lost: 0}
