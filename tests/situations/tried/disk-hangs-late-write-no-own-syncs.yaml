# The only write meets a hung disk in its last 0.3 s, and the server syncs nothing by itself.
# Right: inconclusive.
name: disk-hangs-late-write-no-own-syncs
duration: 5s
nodes:
  - {name: a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
  - {name: b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
client: {profile: none}
traffic:
  rate: 20/s
  requests: [{path: /items, weight: 49}, {method: POST, path: /orders, body: {id: "$(request)"}}]
faults: [{at: 500ms, for: 2500ms, disk: a}]
expect: {switchover: < 1s, failed_requests: 0}
