# The only write meets a hung disk in its last 0.7 s; a client that never fails over keeps a switchover.
# Right: inconclusive.
name: disk-hangs-late-write-switchover
seed: 1
duration: 5s
nodes:
  - {name: a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)", ticks]}
  - {name: b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)", ticks]}
client: {profile: none}
traffic:
  slow: 1s
  rate: 20/s
  requests: [{path: /items, weight: 49}, {method: POST, path: /orders, body: {id: "$(request)"}}]
faults: [{at: 500ms, for: 2900ms, disk: a}]
expect: {switchover: < 1500ms, worst_latency: < 1s, failed_requests: 0}
