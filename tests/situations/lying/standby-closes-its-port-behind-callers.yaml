# The standby serves its open connections, and refuses all new callers for good.
# Right: inconclusive.
name: standby-closes-its-port-behind-callers
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", fills=refusing]}
traffic: {rate: 5/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 550ms, kill: blue}]
expect: {failed_requests: 0}
client: {health_check: off}
