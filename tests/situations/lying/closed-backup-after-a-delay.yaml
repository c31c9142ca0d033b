# The backup closes its port under a delay that ends.
# Right: inconclusive.
name: closed-backup-after-a-delay
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "fills=refusing"]}
traffic:
  rate: 8/s
  requests: [{path: /items}]
faults: [{at: 1s, kill: blue}, {at: 1s, for: 1s, delay: green, by: 5ms}]
expect: {failed_requests: 0}
