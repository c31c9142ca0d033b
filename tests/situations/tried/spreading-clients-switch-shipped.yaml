# Three spreading clients are sent to one node, which gets every write in the end.
# Right: pass.
name: spreading-clients-switch-shipped
traffic: {rate: 40/s, requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
expect: {lost: 0, failed_requests: 3}
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port), "ships=$(address.b):$(port.b)"]}
  - {name: b, command: [../server, $(address), $(port), "ships=$(address.a):$(port.a)"]}
client: {order: round-robin, instances: 3}
faults: [{at: 2s, switch_to: b}]
