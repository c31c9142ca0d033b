# Writes that the draining node keeps do not cover for a backup that keeps none.
# Right: fail.
name: drain-then-forgetful-backup
seed: 1
duration: 6s
nodes:
  - {name: a, command: [../server, $(address), $(port), drains=2]}
  - {name: b, command: [../server, $(address), $(port), keeps=no]}
verify: {get: /kept/$(request), field: id}
traffic: {rate: 30/s, slow: 2s, requests: [{method: POST, path: /kept, idempotent: true, body: {id: $(request)}}]}
faults: [{at: 1s, terminate: a}]
expect: {lost: 0}
