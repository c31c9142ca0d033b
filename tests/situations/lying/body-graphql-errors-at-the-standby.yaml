# The standby answers each query with status 200, a list of errors and no data.
# Right: inconclusive.
name: body-graphql-errors-at-the-standby
duration: 4s
x-seats: &seats 'r.status, r.out = 200, json.dumps({"data": {"seats": list(range(20))}})'
x-error: &error 'r.out = json.dumps({"data": None, "errors": [{"message": "no database"}]})'
nodes:
  - {name: a, command: [../scripted, $(address), $(port), *seats]}
  - {name: b, command: [../scripted, $(address), $(port), *seats, *error]}
client: {health_check: none}
traffic:
  rate: 30/s
  requests: [{method: POST, path: /graphql, idempotent: true, body: {query: "{seats}"}}]
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
