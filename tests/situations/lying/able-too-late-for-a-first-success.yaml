# The first node is ready but still loading when the second freezes, so no `first_success` of that is judged.
# Right: inconclusive.
name: able-too-late-for-a-first-success
warmup: 2s
duration: 7s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)", loads=0.5, buffers=yes]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", buffers=yes]}
client: {health_check: none, attempt_timeout: 2s, request_deadline: 10s, eject_for: 500ms}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 500ms, for: 1500ms, kill: a}, {after: kill-1, when: back, pause: b}]
expect: {first_success: < 1s, failed_requests: at most 30}
