# The standby sends each write to itself, while reads work.
# Right: inconclusive.
name: redirect-write-to-itself
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), takes=307, 'location=http://127.0.0.1:8081{path}']}
traffic:
  requests: [{path: /a}, {method: POST, path: /kept, body: {id: $(request), seat: a}, right: [201, 307]}]
  rate: 20/s
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 2}
