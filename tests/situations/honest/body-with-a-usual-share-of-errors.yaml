# Every fifth query is for a flight that is sold out, before the fault and after it.
# Right: pass.
name: body-with-a-usual-share-of-errors
duration: 4s
x-seats: &seats 'r.status, r.out = 200, json.dumps({"data": {"seats": list(range(20))}})'
x-full: &full |
  if r.n % 5 == 0: r.out = json.dumps({"data": None, "errors": [{"message": "sold out"}]})
nodes:
  - {name: a, command: [../scripted, $(address), $(port), *seats, *full]}
  - {name: b, command: [../scripted, $(address), $(port), *seats, *full]}
client: {health_check: none}
traffic:
  rate: 30/s
  requests: [{method: POST, path: /graphql, idempotent: true, body: {query: "{seats}"}}]
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
