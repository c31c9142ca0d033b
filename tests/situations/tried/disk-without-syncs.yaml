# The disk of a server that never syncs hangs past the end of traffic.
# Right: inconclusive.
name: disk-without-syncs
duration: 5s
nodes:
  - {name: a, port: 8081, command: [../server, $(address), $(port)]}
  - {name: b, port: 8082, command: [../server, $(address), $(port)]}
traffic: {rate: 40/s, requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
faults: [{at: 2s, for: 1h, disk: a}]
expect: {lost: 0, failed_requests: 100}
