# The operation breaks the server for 3 s, between two callers.
# Right: inconclusive.
name: operation-whose-outage-lies-between-two-callers
duration: 9s
nodes:
  - name: a
    port: 8080
    command: [../moody, "$(address)", "$(port)", "conf=$(dir)/a"]
client: {profile: none}
traffic:
  rate: 0.25/s
  requests: [{path: /items}]
faults:
  - {at: 4200ms, run: [../sway, a, status=500, --, sleep, '3', --, a], inside: true, settle: 1s}
expect: {downtime: 0s, failed_requests: 0}
