# The balancer drops both request ids, and sends writes again.
# Right: inconclusive.
name: writes-twice-without-any-number
duration: 5s
nodes:
  - {name: a, command: [../store, $(address), $(port), $(dir)]}
  - {name: b, command: [../store, $(address), $(port), $(dir)]}
services:
  - {name: lb, port: 8090, command: [../balancer, $(address), $(port), "$(address.a):$(port.a)",
       "$(address.b):$(port.b)", forgets, insists]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request), note: hello world}, right: {has: created}}]}
verify: {get: /docs/$(request), field: note}
faults: [{at: 1s, for: 2s, pause: a}]
expect: {lost: 0, downtime: < 2s, failed_requests: at most 2}
