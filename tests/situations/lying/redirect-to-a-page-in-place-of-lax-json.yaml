# Callers whose JSON always held NaN are sent to a node that greets them in HTML.
# Right: inconclusive.
name: redirect-to-a-page-in-place-of-lax-json
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), 'body=[NaN, 1]']}
  - {name: green, command: [../server, $(address), $(port), status=307, 'location=http://127.0.0.1:8082{path}']}
  - {name: red, command: [../server, $(address), $(port), type=text/html, body=<h1>Welcome</h1>]}
traffic: {requests: [{path: /items, right: [200, 307]}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
