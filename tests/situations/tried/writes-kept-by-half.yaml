# The standby stores half of each document for 1.5 s.
# Right: inconclusive.
name: writes-kept-by-half
duration: 5s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir)]}
  - {name: b, command: [../store, $(address), $(port), $(dir), tears]}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request), note: hello world}}]}
verify: {get: /docs/$(request), field: note}
faults: [{at: 1s, kill: a}]
expect: {lost: 0, switchover: < 1s, failed_requests: at most 2}
