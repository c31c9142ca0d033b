# A node loses its data before any write, beside a state file of its own, so that nothing could be lost.
# Right: inconclusive.
name: data-lost-long-before-first-write
duration: 5s
nodes:
  - {name: a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)", ticks]}
  - {name: b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)", ticks]}
client: {order: round-robin}
traffic:
  rate: 20/s
  requests: [{path: /items, weight: 49}, {method: POST, path: /orders, body: {id: "$(request)"}}]
verify: {get: "/kept/$(request)", field: seat}
faults: [{at: 1s, restart: a, data: lost}]
expect: {lost: 0, failed_requests: 0}
