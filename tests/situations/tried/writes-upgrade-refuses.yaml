# The new version refuses all writes with 422.
# Right: inconclusive.
name: writes-upgrade-refuses
duration: 5s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port)]}
client: {order: round-robin, health_check: {interval: 200ms}, eject_for: 200ms}
traffic:
  requests: [{path: /items, weight: 3}, {method: POST, path: /kept, body: {id: $(request), seat: a}}]
  rate: 20/s
faults: [{at: 1s, upgrade: all, each: 1500ms, to: {command: [../server, $(address), $(port), takes=422]}}]
expect: {failed_requests: 3}
