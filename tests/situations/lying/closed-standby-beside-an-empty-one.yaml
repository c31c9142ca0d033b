# The standby takes no new callers, and the third node answers 404.
# Right: inconclusive.
name: closed-standby-beside-an-empty-one
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", fills=refusing]}
  - {name: red, port: 8082, command: [../server, "$(address)", "$(port)", status=404]}
traffic: {rate: 5/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 550ms, kill: blue}]
expect: {failed_requests: 0}
client: {health_check: off}
