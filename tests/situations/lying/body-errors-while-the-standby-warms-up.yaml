# The standby answers its first six queries with status 200 and an error.
# Right: inconclusive.
name: body-errors-while-the-standby-warms-up
duration: 4s
x-seats: &seats 'r.status, r.out = 200, json.dumps({"data": {"seats": list(range(20))}})'
x-cold: &cold |
  if r.n <= 6: r.out = json.dumps({"success": False, "message": "the index is still loading"})
nodes:
  - {name: a, command: [../scripted, $(address), $(port), *seats]}
  - {name: b, command: [../scripted, $(address), $(port), *seats, *cold]}
client: {health_check: none}
traffic:
  rate: 30/s
  requests: [{method: POST, path: /graphql, idempotent: true, body: {query: "{seats}"}}]
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
