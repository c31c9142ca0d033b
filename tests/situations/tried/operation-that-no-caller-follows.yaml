# The operation breaks the server for good after the last of few callers.
# Right: fail.
name: operation-that-no-caller-follows
duration: 7s
nodes:
  - name: a
    port: 8080
    command: [../moody, "$(address)", "$(port)", "conf=$(dir)/a"]
client: {profile: none}
traffic:
  rate: 0.25/s
  requests: [{path: /items}]
faults:
  - {at: 4500ms, run: [../sway, a, status=500], inside: true, within: 12s, settle: 1s}
expect: {downtime: 0s, failed_requests: 0}
