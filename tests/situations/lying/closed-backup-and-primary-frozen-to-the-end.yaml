# The backup closes its port, and the primary thaws only with the end.
# Right: inconclusive.
name: closed-backup-and-primary-frozen-to-the-end
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "fills=refusing"]}
client: {attempt_timeout: 200ms}
traffic:
  rate: 20/s
  requests: [{path: /items}]
faults: [{at: 1s, for: 2s, pause: blue}]
expect: {failed_requests: 0}
