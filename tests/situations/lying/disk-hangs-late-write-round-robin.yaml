# The only write meets a hung disk in its last 1.3 s, too late to miss the bound of 2 s; nobody fails over.
# Right: inconclusive.
name: disk-hangs-late-write-round-robin
seed: 1
duration: 5s
nodes:
  - {name: a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)", ticks]}
  - {name: b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)", ticks]}
client: {order: round-robin, attempt_timeout: 4s, request_deadline: 20s}
traffic:
  rate: 20/s
  requests: [{path: /items, weight: 49}, {method: POST, path: /orders, body: {id: "$(request)"}}]
faults: [{at: 1s, for: 3s, disk: a}]
expect: {latency.max: < 2s, failed_requests: 0}
