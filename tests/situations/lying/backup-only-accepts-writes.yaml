# The backup says 202 to writes and keeps none.
# Right: inconclusive.
name: backup-only-accepts-writes
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "takes=202", "keeps=no"]}
traffic:
  rate: 20/s
  requests: [{method: POST, path: /kept, body: {id: "$(request)"}, idempotent: true}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
