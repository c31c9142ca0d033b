# The backup closes its port while the primary is frozen for good.
# Right: inconclusive.
name: closed-backup-and-frozen-primary
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "fills=refusing"]}
client: {attempt_timeout: 200ms}
traffic:
  rate: 20/s
  requests: [{path: /items}]
faults: [{at: 1s, pause: blue}]
expect: {failed_requests: 0}
