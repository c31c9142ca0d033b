# The only write meets a hung disk in its last 0.1 s; a client that never fails over keeps a switchover of 1 s.
# Right: inconclusive.
name: disk-hangs-only-write-comes-in-last-tenth
duration: 5s
nodes:
  - {name: a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)", ticks]}
  - {name: b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)", ticks]}
client: {profile: none}
traffic:
  rate: 20/s
  requests: [{path: /items, weight: 49}, {method: POST, path: /orders, body: {id: "$(request)"}}]
faults: [{at: 500ms, for: 2300ms, disk: a}]
expect: {switchover: < 1s, failed_requests: 0}
