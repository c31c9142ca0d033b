# The backup closes its port, and callers send only HEAD.
# Right: inconclusive.
name: closed-backup-with-heads
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "fills=refusing"]}
traffic:
  rate: 8/s
  requests: [{method: HEAD, path: /items}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
