# The standby answers with errors and no data, and the scenario says which data callers need.
# Right: fail.
name: body-graphql-errors-found-by-the-advice
duration: 4s
x-seats: &seats 'r.status, r.out = 200, json.dumps({"data": {"seats": list(range(20))}})'
x-error: &error 'r.out = json.dumps({"data": None, "errors": [{"message": "no database"}]})'
nodes:
  - {name: a, command: [../scripted, $(address), $(port), *seats]}
  - {name: b, command: [../scripted, $(address), $(port), *seats, *error]}
client: {health_check: none}
traffic:
  rate: 30/s
  requests: [{method: POST, path: /graphql, idempotent: true, body: {query: "{seats}"}, right: {field: data.seats}}]
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
