# A write meets a hung disk early, and waits for all of it since the client never fails over.
# Right: fail.
name: disk-hangs-early-write-never-fails-over
seed: 1
duration: 5s
nodes:
  - {name: a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)", ticks]}
  - {name: b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)", ticks]}
client: {profile: none}
traffic:
  rate: 20/s
  requests: [{path: /items, weight: 49}, {method: POST, path: /orders, body: {id: "$(request)"}}]
faults: [{at: 2s, for: 2900ms, disk: a}]
expect: {latency.max: < 1s, failed_requests: 0}
