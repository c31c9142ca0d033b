# The operation leaves only 404, which the one caller who follows gets.
# Right: inconclusive.
name: operation-that-one-caller-follows-who-gets-404
duration: 9s
nodes:
  - name: a
    port: 8080
    command: [../moody, "$(address)", "$(port)", "conf=$(dir)/a"]
client: {profile: none}
traffic:
  rate: 0.5/s
  requests: [{path: /items}]
faults:
  - {at: 6500ms, run: [../sway, a, status=404], inside: true, within: 12s, settle: 1s}
expect: {failed_requests: 0}
