# The first leader leads again, and nobody could take over from it. The one between still says that it leads.
# Right: inconclusive.
name: presence-of-a-leader-that-was-elected-again
warmup: 0s
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", leads=3, status=503]}
client: {health_check: none}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
leader: {get: /role, field: leads, is: "1"}
faults:
  - {at: 600ms, for: 300ms, pause: leader}
  - {at: 4s, kill: leader}
expect: {failed_requests: 0}
