# The operation breaks the server for 3 s, in a lull in which nobody asks.
# Right: inconclusive.
name: operation-in-a-lull-of-the-load
duration: 9s
nodes:
  - name: a
    port: 8080
    command: [../moody, "$(address)", "$(port)", "conf=$(dir)/a"]
client: {profile: none}
traffic:
  rate: [20/s, {at: 2s, rate: 0.2/s}, {at: 7s, rate: 20/s}]
  requests: [{path: /items}]
faults:
  - {at: 2500ms, run: [../sway, a, status=500, --, sleep, '3', --, a], inside: true, settle: 2s}
expect: {downtime: 0s, failed_requests: 0}
