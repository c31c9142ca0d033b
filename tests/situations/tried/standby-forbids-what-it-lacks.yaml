# After a planned switch the standby says 403 for the writes that it lacks.
# Right: inconclusive.
name: standby-forbids-what-it-lacks
duration: 5s
nodes:
  - {name: a, port: 8081, command: [../server, $(address), $(port)]}
  - {name: b, port: 8082, command: [../server, $(address), $(port), lacks=403]}
traffic: {rate: 40/s, requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
faults: [{at: 2s, switch_to: b}]
expect: {lost: 0, failed_requests: 100}
