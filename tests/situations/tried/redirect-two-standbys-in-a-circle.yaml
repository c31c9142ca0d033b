# Two standbys send callers to each other for ever.
# Right: fail.
name: redirect-two-standbys-in-a-circle
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port)]}
  - {name: green, command: [../server, $(address), $(port), status=307, 'location=http://127.0.0.1:8082{path}']}
  - {name: red, command: [../server, $(address), $(port), status=307, 'location=http://127.0.0.1:8081{path}']}
traffic: {requests: [{path: /items, right: [200, 307]}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
