# A node that drains and comes back empty has lost its writes.
# Right: fail.
name: drain-then-data-lost
seed: 1
duration: 6s
nodes:
  - {name: a, command: [../server, $(address), $(port), drains=1]}
verify: {get: /kept/$(request), field: id}
traffic: {rate: 30/s, slow: 2s, requests: [{method: POST, path: /kept, idempotent: true, body: {id: $(request)}}]}
faults: [{at: 1s, restart: a}]
expect: {lost: 0, downtime: < 3s}
