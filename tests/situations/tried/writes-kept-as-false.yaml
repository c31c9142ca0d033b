# The standby stores false in place of the field for 1.5 s.
# Right: fail.
name: writes-kept-as-false
duration: 3s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir)]}
  - {name: b, command: [../store, $(address), $(port), $(dir), negates]}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request), note: hello world}}]}
verify: {get: /docs/$(request), field: note}
faults: [{at: 1s, kill: a}]
expect: {lost: 0, failed_requests: at most 2}
