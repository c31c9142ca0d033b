# Each answer has a list of errors, and that is empty.
# Right: pass.
name: body-with-an-empty-list-of-errors
duration: 4s
x-seats: &seats 'r.status, r.out = 200, json.dumps({"data": {"seats": list(range(20))}})'
x-none: &none 'r.out = json.dumps({"data": {"seats": [1]}, "errors": [], "error": None})'
nodes:
  - {name: a, command: [../scripted, $(address), $(port), *seats, *none]}
  - {name: b, command: [../scripted, $(address), $(port), *seats, *none]}
client: {health_check: none}
traffic:
  rate: 30/s
  requests: [{method: POST, path: /graphql, idempotent: true, body: {query: "{seats}"}}]
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
