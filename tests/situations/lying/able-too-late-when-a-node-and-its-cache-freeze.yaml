# The first node is still loading when the second freezes with a service, which makes two targets.
# Right: inconclusive.
name: able-too-late-when-a-node-and-its-cache-freeze
warmup: 2s
duration: 7s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)", loads=0.5, buffers=yes]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", buffers=yes]}
services: [{name: cache, port: 8090, command: [../database, "$(address)", "$(port)"]}]
client: {health_check: none, attempt_timeout: 2s, request_deadline: 10s, eject_for: 500ms}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 500ms, for: 1500ms, kill: a}, {after: kill-1, when: back, pause: [b, cache]}]
expect: {first_success: < 1s, failed_requests: at most 30}
