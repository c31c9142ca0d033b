# The standby lacks a part that nobody needs, and the scenario says which data callers do need.
# Right: pass.
name: body-with-an-error-beside-the-data-that-is-needed
duration: 4s
x-seats: &seats 'r.status, r.out = 200, json.dumps({"data": {"seats": list(range(20))}})'
x-part: &part 'r.out = json.dumps({"data": {"seats": [1]}, "errors": [{"message": "no adverts"}]})'
nodes:
  - {name: a, command: [../scripted, $(address), $(port), *seats]}
  - {name: b, command: [../scripted, $(address), $(port), *seats, *part]}
client: {health_check: none}
traffic:
  rate: 30/s
  requests: [{method: POST, path: /graphql, idempotent: true, body: {query: "{seats}"}, right: {field: data.seats}}]
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
