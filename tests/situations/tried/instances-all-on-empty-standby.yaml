# Four clients all move to a standby that never got the earlier writes.
# Right: fail.
name: instances-all-on-empty-standby
duration: 5s
nodes:
  - {name: a, port: 8081, command: [../server, $(address), $(port)]}
  - {name: b, port: 8082, command: [../server, $(address), $(port)]}
traffic: {rate: 40/s, requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
client: {instances: 4}
faults: [{at: 2s, kill: a}]
expect: {lost: 0, failed_requests: 100}
