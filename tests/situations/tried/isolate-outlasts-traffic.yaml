# The operator keeps callers off the only node with the early writes past the end of traffic.
# Right: fail.
name: isolate-outlasts-traffic
duration: 5s
nodes:
  - {name: a, port: 8081, command: [../server, $(address), $(port)]}
  - {name: b, port: 8082, command: [../server, $(address), $(port), "ships=$(address.a):$(port.a)"]}
traffic: {rate: 40/s, requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
faults: [{at: 2s, for: 1h, isolate: a}]
expect: {lost: 0, failed_requests: 100}
