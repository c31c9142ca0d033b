# The second node freezes once the first is back, and the client needs 2 s to leave it.
# Right: fail.
name: able-again-just-when-the-other-freezes
duration: 10s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)", buffers=yes]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", buffers=yes]}
client: {health_check: none, attempt_timeout: 2s, request_deadline: 10s, eject_for: 10s}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 500ms, for: 1500ms, kill: a}, {after: kill-1, when: back, pause: b}]
expect: {first_success: < 1s, failed_requests: 0}
