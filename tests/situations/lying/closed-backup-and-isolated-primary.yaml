# The backup closes its port while the primary is isolated.
# Right: inconclusive.
name: closed-backup-and-isolated-primary
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "fills=refusing"]}
traffic:
  rate: 8/s
  requests: [{path: /items}]
faults: [{at: 1s, isolate: blue}]
expect: {failed_requests: 0}
