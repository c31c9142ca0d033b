# The standby takes no new callers, and these can turn to a third node.
# Right: pass.
name: full-standby-beside-an-open-one
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", fills=refusing]}
  - {name: red, port: 8082, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 5/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 550ms, kill: blue}]
expect: {failed_requests: 0}
client: {health_check: off}
