# The standby takes no new callers, and only the kernel accepts them for the frozen primary.
# Right: inconclusive.
name: closed-standby-beside-a-frozen-port
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", fills=refusing]}
traffic: {rate: 5/s, slow: 1s, requests: [{method: HEAD, path: /items}]}
faults: [{at: 550ms, pause: blue}]
expect: {failed_requests: 0}
client: {health_check: off, attempt_timeout: 500ms, eject_for: 30s}
