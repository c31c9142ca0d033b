# The backup accepts nobody any more while the primary is reset.
# Right: inconclusive.
name: full-backup-behind-a-relay
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "fills=silently"]}
traffic:
  rate: 8/s
  requests: [{path: /items}]
faults: [{at: 1s, reset: blue}]
expect: {failed_requests: 0}
