# Since an operation each write is acknowledged and forgotten; the budget is for the moment.
# Right: inconclusive.
name: operation-forgets-budget
duration: 3s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic:
  rate: 20/s
  requests: [{path: /items, weight: 9}, {method: POST, path: /kept, body: {id: $(request)}}]
verify: {get: /kept/$(request), field: id}
faults: [{at: 2s, run: [../sway, sleep, "1", --, a, keeps=no], inside: true}]
expect: {lost: at most 30}
