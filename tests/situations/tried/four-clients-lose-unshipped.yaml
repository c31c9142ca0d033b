# Four clients fail over, and the writes of the last 0.7 s are gone.
# Right: fail.
name: four-clients-lose-unshipped
traffic: {rate: 40/s, requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
expect: {lost: 0, failed_requests: 3}
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port), "ships=$(address.b):$(port.b)"]}
  - {name: b, command: [../server, $(address), $(port), "ships=$(address.a):$(port.a)"]}
client: {instances: 4}
faults: [{at: 2s, kill: a}]
