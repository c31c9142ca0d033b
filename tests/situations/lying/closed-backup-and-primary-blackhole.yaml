# The backup closes its port while the primary cannot be reached.
# Right: inconclusive.
name: closed-backup-and-primary-blackhole
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "fills=refusing"]}
client: {attempt_timeout: 100ms}
traffic:
  rate: 8/s
  requests: [{path: /items}]
faults: [{at: 1s, blackhole: blue}]
expect: {failed_requests: 0}
