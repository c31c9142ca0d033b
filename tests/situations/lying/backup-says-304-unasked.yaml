# The backup says 304 to callers who have no copy.
# Right: fail.
name: backup-says-304-unasked
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "status=304", "body="]}
traffic:
  rate: 20/s
  requests: [{path: /items}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
