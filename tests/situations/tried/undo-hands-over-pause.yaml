# A primary that ships writes 1 s late is frozen; the standby lacks its last writes.
# Right: fail.
name: undo-hands-over-pause
duration: 5s
nodes:
  - {name: a, command: [../moody, $(address), $(port), conf=$(dir)/a, "ship=$(address.b):$(port.b)", "lag=1"]}
  - {name: b, command: [../moody, $(address), $(port), conf=$(dir)/b]}
client: {failback: sticky, attempt_timeout: 500ms}
traffic: {rate: 10/s, requests: [{method: POST, path: /kept, idempotent: true, body: {id: $(request)}}]}
verify: {get: /kept/$(request), field: id}
faults:
  - {at: 2s, pause: a}
expect: {lost: 0, downtime: < 2s}
