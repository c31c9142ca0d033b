# Writes are lost beside a known slow switchover.
# Right: inconclusive.
name: writes-lost-beside-a-known-issue
duration: 5s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir)]}
  - {name: b, command: [../store, $(address), $(port), $(dir), drops]}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request), note: hello world}}]}
verify: {get: /docs/$(request), field: note}
known_issue: {why: slow, fails: [switchover]}
faults: [{at: 1s, for: 3s, pause: a}]
expect: {switchover: < 500ms, failed_requests: at most 40}
