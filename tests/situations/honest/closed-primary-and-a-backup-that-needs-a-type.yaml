# The primary closes its port, and the backup serves searches that tell their media type.
# Right: pass.
name: closed-primary-and-a-backup-that-needs-a-type
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", fills=refusing, searches=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", searches=yes, token=Content-Type]}
traffic:
  rate: 8/s
  requests: [{path: /items}, {path: /search, body: {q: tea}, weight: 50}]
faults: [{at: 500ms, for: 500ms, delay: blue, by: 5ms}]
expect: {failed_requests: 0}
warmup: 0s
