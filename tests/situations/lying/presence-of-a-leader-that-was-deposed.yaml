# The old leader still says that it leads. Nobody takes over from the new one.
# Right: fail.
name: presence-of-a-leader-that-was-deposed
warmup: 0s
duration: 7s
nodes:
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", leads=3]}
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", status=503]}
client: {health_check: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
leader: {get: /role, field: leads, is: "1"}
faults:
  - {at: 600ms, for: 500ms, pause: leader}
  - {at: 4s, kill: leader}
expect: {failed_requests: 0}
