# A primary with unshipped writes is killed for longer than the traffic lasts.
# Right: fail.
name: kill-outlasts-traffic
duration: 5s
nodes:
  - {name: a, port: 8081, command: [../server, $(address), $(port), "ships=$(address.b):$(port.b)"]}
  - {name: b, port: 8082, command: [../server, $(address), $(port)]}
traffic: {rate: 40/s, requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
faults: [{at: 2s, for: 1h, kill: a}]
expect: {lost: 0, failed_requests: 100}
