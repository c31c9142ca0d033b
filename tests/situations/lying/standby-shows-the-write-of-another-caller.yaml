# The standby numbers its records anew, so that it has another caller's order under each number.
# Right: inconclusive.
name: standby-shows-the-write-of-another-caller
duration: 5s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)], env: {SHELF: $(dir)}}
  - {name: b, env: {SHELF: $(dir)},
     command: [../scripted, $(address), $(port), 'if r.writes: r.body, memory[0] = memory.get(0, r.body), r.body']}
client: {health_check: {path: /health}}
traffic: {rate: 30/s, requests: [{method: POST, path: /orders, body: {id: $(request)}}]}
verify: {get: /kept/$(request), field: id}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: at most 2, lost: 0}
