# The primary closes its port, and the client moves only for a 5xx.
# Right: inconclusive.
name: closed-primary-and-no-failover-on-connect
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "fills=refusing"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {failover_on: [5xx], health_check: none}
traffic:
  rate: 8/s
  requests: [{path: /items}]
faults: [{at: 500ms, for: 500ms, delay: blue, by: 5ms}]
expect: {failed_requests: 0}
warmup: 0s
