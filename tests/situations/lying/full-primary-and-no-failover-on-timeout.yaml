# The primary accepts nobody, and the client stays after a timeout.
# Right: inconclusive.
name: full-primary-and-no-failover-on-timeout
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "fills=silently"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {failover_on: [connect, reset, 5xx]}
traffic:
  rate: 8/s
  requests: [{path: /items}]
faults: [{at: 500ms, for: 500ms, delay: blue, by: 5ms}]
expect: {failed_requests: 0}
warmup: 0s
