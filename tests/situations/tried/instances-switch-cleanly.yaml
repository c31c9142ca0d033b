# Four clients are told to move to a standby that gets every write.
# Right: pass.
name: instances-switch-cleanly
duration: 5s
nodes:
  - {name: a, port: 8081, command: [../server, $(address), $(port), "ships=$(address.b):$(port.b)"]}
  - {name: b, port: 8082, command: [../server, $(address), $(port)]}
traffic: {rate: 40/s, requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
client: {instances: 4}
faults: [{at: 2s, switch_to: b}]
expect: {lost: 0, failed_requests: 100}
